package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Checkup;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tokens {@code locker doctor} warns about. */
final class TokenExpiryTest {
    private static String outcome(String token, boolean isInFile) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        TokenExpiry.examine(token, isInFile, Instant.EPOCH, checkup);
        return checkup.results().stream().map(result -> result.status().name()).collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"exp":600}                            | true  | FINDING
            {"exp":3600}                           | true  | NOT_CHECKED
            {"exp":86400}                          | false | FINDING
            {"exp":4000000000}                     | false | SOUND
            {"exp":600,"kubernetes.io":{"pod":{}}} | true  | ''
            {"exp":600,"kubernetes.io":{"pod":{}}} | false | FINDING
            {"sub":"forever"}                      | true  | ''
            """)
    void aTokenThatNothingRenewsInTimeIsAFinding(String claims, boolean isInFile, String expected) {
        String token = "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".x";

        assertThat(outcome(token, isInFile)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "opaque", "a.!.c", "a.bbbb.c", ".."})
    void anOpaqueTokenHasNoResult(String token) {
        assertThat(outcome(token, true)).isEmpty();
    }
}
