package io.locker.server.access;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.fuzz.RefusalChecks;
import io.locker.internal.text.UserFile;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** The files of rules and of tokens. */
@Tag("ci")
class AccessFilesFuzzTest {
    static Stream<byte[]> files() {
        String rules = """
                # all
                group writers ann bob
                allow @writers acquire orders/*
                allow ann inspect,break *
                allow carol administer
                """;
        return Stream.of(rules, "ann: sha256:" + "0a".repeat(32) + "\n")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("files")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] file) {
        try {
            AccessRules.parse(UserFile.decode(file)).of(new Principal("ann"));
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
        try {
            AuthenticationTokens.parse(UserFile.decode(file)).find("a".repeat(AuthenticationTokens.SHORTEST));
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
    }
}
