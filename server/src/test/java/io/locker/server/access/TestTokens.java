package io.locker.server.access;

import io.locker.internal.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Creates access tokens, and the lines that register them, as an operator does. */
public final class TestTokens {

    private TestTokens() {}

    public static String random() {
        return "locker_" + UUID.randomUUID();
    }

    public static String line(Principal user, String token) {
        return user.name() + ": sha256:" + Digests.sha256(token.getBytes(StandardCharsets.UTF_8));
    }
}
