package io.locker.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.guards.StaleTokenException;
import io.locker.guards.file.FileGuard;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedPricesTest {
    /** With a time to wait, the client asks again if so short a lease ends before the grant. */
    private static final AcquireOptions SHORT_LEASE = AcquireOptions.within(Await.EVENTUALLY)
            .lease(Duration.ofMillis(100))
            .withoutRenewal();

    private final MemoryTestStore testStore = new MemoryTestStore();
    private Path file;
    private FileGuard guard;
    private GuardedPrices prices;
    private Hold earlier;
    private Hold later;

    @BeforeEach
    void letAHolderLapse(@TempDir Path directory) throws Exception {
        file = directory.resolve("prices");
        guard = new FileGuard(directory);
        prices = new GuardedPrices(directory, guard);
        earlier = testStore.client().lock("prices").acquire(SHORT_LEASE);
        writeAsTheEarlierHolder("first");
        Await.get(earlier.lost());
        later = testStore.client().lock("prices").acquire();
    }

    @AfterEach
    void close() {
        testStore.close();
    }

    private void writeAsTheEarlierHolder(String text) throws IOException {
        guard.write("prices", earlier, out -> out.write(text.getBytes(UTF_8)));
    }

    @Test
    void aReadPastTheGuardLosesAnAcceptedWrite() throws Exception {
        prices.readPastTheGuard(later, before -> {
            assertThatCode(() -> writeAsTheEarlierHolder("late")).doesNotThrowAnyException();
            return before;
        });

        assertThat(file).hasContent("first");
    }

    @Test
    void aReadThroughTheGuardRefusesTheLateWrite() throws Exception {
        prices.readThroughTheGuard(later, before -> {
            assertThatThrownBy(() -> writeAsTheEarlierHolder("late")).isInstanceOf(StaleTokenException.class);
            return "second".getBytes(UTF_8);
        });

        assertThat(file).hasContent("second");
    }
}
