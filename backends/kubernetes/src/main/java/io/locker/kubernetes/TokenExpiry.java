package io.locker.kubernetes;

import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/** Checks the expiry of a bearer token for {@code locker doctor}. Only a JSON Web Token shows it. */
final class TokenExpiry {
    private static final Duration RENEW_WITHIN = Duration.ofDays(14);

    /** A program that renews a token of the default hour as early as the kubelet does always leaves more. */
    private static final Duration REPLACE_FILE_WITHIN = Duration.ofMinutes(11);

    private TokenExpiry() {}

    /** Reports nothing about a token without an expiry, or about a pod's token file, which the kubelet renews. */
    static void examine(String token, boolean isInFile, Instant now, Checkup checkup) {
        Node claims = claims(token);
        if (!claims.text("exp").matches("[0-9]{1,12}")
                || (isInFile && claims.get("kubernetes.io").has("pod"))) {
            return;
        }
        Instant expiry = Instant.ofEpochSecond(Long.parseLong(claims.text("exp")));
        Duration left = Duration.between(now, expiry);
        String field = " expires=" + expiry;
        if (left.compareTo(RENEW_WITHIN) >= 0) {
            checkup.sound(Check.CERTIFICATE, "The token does not expire soon." + field);
        } else if (isInFile && left.compareTo(REPLACE_FILE_WITHIN) >= 0) {
            checkup.notChecked(
                    Check.CERTIFICATE,
                    "The checks do not show whether anything replaces the token's file before it expires." + field);
        } else {
            checkup.finding(
                    Check.CERTIFICATE,
                    "The token expires soon, and clients then lose their locks." + field,
                    Guarantee.PROGRESS,
                    "Replace the token, or log in with a credential plugin or a pod's service account.");
        }
    }

    private static Node claims(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 3
                    ? Node.ofJson(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8))
                    : new Node(null);
        } catch (IllegalArgumentException notBase64) {
            return new Node(null);
        }
    }
}
