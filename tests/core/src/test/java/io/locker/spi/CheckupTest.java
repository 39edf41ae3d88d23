package io.locker.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.tls.Pem;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.testsupport.server.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits that a checkup applies to all backends. */
@Tag("ci")
final class CheckupTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static Checkup at(Instant now) {
        return new Checkup(Clock.fixed(now, ZoneOffset.UTC));
    }

    @Test
    void versionsAreComparedByTheirNumbers() {
        Checkup checkup = at(NOW);
        List.of("10.11.2-MariaDB", "10.6", "10.5.99", "9", "unknown")
                .forEach(version -> checkup.version("X", version, "10.6"));

        assertThat(checkup.results())
                .extracting(Result::status)
                .containsExactly(Status.SOUND, Status.SOUND, Status.FINDING, Status.FINDING, Status.NOT_CHECKED);
    }

    @Test
    void aClockMayDifferByOneSecondEitherWay() {
        Checkup checkup = at(NOW);
        List.of(1_000, -1_000, 1_001, -1_001)
                .forEach(millis -> checkup.clock(() -> NOW.plusMillis(millis), Guarantee.TOKENS_INCREASE));

        assertThat(checkup.results())
                .extracting(Result::status)
                .containsExactly(Status.SOUND, Status.SOUND, Status.FINDING, Status.FINDING);
    }

    @Test
    void aCertificateMustLastFourteenMoreDays(@TempDir Path folder) throws IOException {
        List<X509Certificate> chain = Pem.certificates(
                Files.readAllBytes(TestCertificate.make(folder, "san=dns:a").certificate()));
        Instant end = chain.get(0).getNotAfter().toInstant();

        assertThat(judge(chain, end.minus(Duration.ofDays(14)))).startsWith("SOUND");
        assertThat(judge(chain, end.minus(Duration.ofDays(13)))).startsWith("FINDING A certificate expires soon.");
        assertThat(judge(chain, end.plusSeconds(1))).startsWith("FINDING A certificate has expired.");
        assertThat(judge(chain, Instant.EPOCH)).startsWith("FINDING A certificate is not valid yet.");
    }

    private static String judge(List<X509Certificate> chain, Instant now) {
        Checkup checkup = at(now);
        checkup.certificates("server=a", chain);
        return checkup.results().get(0).status() + " "
                + checkup.results().get(0).detail();
    }
}
