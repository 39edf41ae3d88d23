package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures {@code locker ui} on {@code file:} with 100,000 held locks, and prints the times. */
@Tag("slow")
final class ManyLocksPageTest extends CommandTest {
    private static final int LOCKS = 100_000;
    private static final int AT_ONCE = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @Test
    @Timeout(1_800)
    void theFirstScreenSaysWhatItHasNotRead() throws Exception {
        LockerOptions options = LockerOptions.defaults()
                .withLease(Duration.ofHours(1))
                .withRequestTimeout(PATIENCE)
                .withMaxClaims(LOCKS);
        try (Locker client = Locker.open(at(), options)) {
            for (int from = 0; from < LOCKS; from += AT_ONCE) {
                CompletableFuture<?>[] holds = IntStream.range(from, from + AT_ONCE)
                        .mapToObj(number -> client.lock("orders/" + number).acquireAsync())
                        .toArray(CompletableFuture[]::new);
                Await.get(CompletableFuture.allOf(holds), PATIENCE);
            }
            assertThat(locker("ls", "none").exitCode())
                    .as("fills the launcher's cache")
                    .isZero();
            measure();
        }
    }

    private void measure() {
        long launched = System.nanoTime();
        TestProcess ui = locker("ui", "--listen", "0");
        String url = ui.awaitOut("\n").out().strip();
        long listening = System.nanoTime();

        assertThat(await(url, "\"state\":\"live\"")).contains("\"complete\":false", "\"readUpTo\":\"orders/");
        long shown = System.nanoTime();
        Duration processor = ProcessHandle.of(ui.pid())
                .flatMap(one -> one.info().totalCpuDuration())
                .orElse(Duration.ZERO);

        assertThat(await(url, "\"complete\":true")).contains("\"total\":" + LOCKS, "\"omitted\":0");
        System.out.printf(
                "listeningMillis=%d firstScreenMillis=%d processorMillis=%d allReadMillis=%d%n",
                (listening - launched) / 1_000_000,
                (shown - launched) / 1_000_000,
                processor.toMillis(),
                (System.nanoTime() - launched) / 1_000_000);
    }

    /** Polls as often as the page does while it starts. */
    private static String await(String url, String expected) {
        String[] json = {""};
        Await.until(PATIENCE, expected, () -> {
            json[0] = MonitorCommandsTest.get(url, "api/locks");
            if (!json[0].contains(expected)) {
                Await.letPass(Duration.ofMillis(200));
            }
            return json[0].contains(expected);
        });
        return json[0];
    }
}
