package io.locker.client;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockTimeoutException;
import io.locker.memory.MemoryLog;
import io.locker.spi.Backend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.service.MemoryService;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a client says when a multi-lock that is granted in one step stands in its way. */
final class MultiLockMessagesTest {
    private static final Logger LOGGER = Logger.getLogger("io.locker.holds");
    private static final String OPTION = "multiLocks=ordered";
    private static final Duration BRIEFLY = Duration.ofMillis(100);

    @Nested
    final class OnALog extends Cases {
        @Override
        Backend open() {
            return new MemoryLog(TimeSource.system()).open();
        }
    }

    @Nested
    final class OnAService extends Cases {
        @AutoClose
        private final MemoryService service = new MemoryService(TimeSource.system());

        @Override
        Backend open() {
            return service.open();
        }
    }

    /** The tests for each kind of backend. */
    abstract static class Cases {
        private final String prefix = UUID.randomUUID() + "/";
        private final String a = prefix + "a";
        private final String b = prefix + "b";
        private final List<String> logged = new CopyOnWriteArrayList<>();
        private final Handler log = new Handler() {
            @Override
            public void publish(LogRecord line) {
                if (line.getMessage().contains(" name=" + b + " ")) {
                    logged.add(line.getMessage());
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        private Locker client;

        abstract Backend open();

        @BeforeEach
        void start() {
            client = Locker.using(
                    open(),
                    LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON));
            LOGGER.addHandler(log);
        }

        @AfterEach
        void end() {
            client.close();
            LOGGER.removeHandler(log);
        }

        private static <T> Future<T> inBackground(Callable<T> call) {
            FutureTask<T> task = new FutureTask<>(call);
            new Thread(task).start();
            return task;
        }

        /** Takes one of the two locks, and lets a multi-lock of both wait for it. */
        private Hold blockAMultiLockAt(String name) throws InterruptedException {
            Hold hold = client.lock(name).acquire();
            Future<?> unused = inBackground(() -> client.all(a, b).acquire().release());
            Await.until(
                    "the multi-lock waits",
                    () -> !client.lock(b).inspect().waiters().isEmpty());
            return hold;
        }

        private String[] names(int count) {
            return IntStream.range(0, count).mapToObj(row -> prefix + row).toArray(String[]::new);
        }

        @Test
        void theRefusalOfSixtyFiveNamesNamesTheOption() throws Exception {
            client.all(names(64)).acquire().close();

            assertThatThrownBy(() -> client.all(names(65)).acquire())
                    .isInstanceOf(LimitReachedException.class)
                    .hasMessageContainingAll(OPTION, " names=65 limit=64");
        }

        @Test
        void aTimeoutAtAFreeLockBehindAMultiLockNamesTheOption() throws Exception {
            blockAMultiLockAt(a);

            assertThatThrownBy(() -> client.lock(b).acquire(within(BRIEFLY)))
                    .isInstanceOf(LockTimeoutException.class)
                    .hasMessageContainingAll(" name=" + b + " holder=none", OPTION);
            assertThatThrownBy(() -> Await.get(client.lock(b).acquireAsync(within(BRIEFLY))))
                    .cause()
                    .isInstanceOf(LockTimeoutException.class)
                    .hasMessageContaining(OPTION);
        }

        @Test
        void aTimeoutAtAHeldLockDoesNotBlameTheMultiLockAhead() throws Exception {
            blockAMultiLockAt(b);

            assertThatThrownBy(() -> client.lock(b).acquire(within(BRIEFLY)))
                    .isInstanceOf(LockTimeoutException.class)
                    .hasMessageNotContaining(OPTION);
        }

        @Test
        void anInspectionShowsWhichLockIsReserved() throws Exception {
            assertThat(client.lock(b).inspect().isReservedForMultiLock()).isFalse();

            blockAMultiLockAt(a);

            assertThat(client.lock(a).inspect().isReservedForMultiLock()).isFalse();
            assertThat(client.lock(b).inspect().isReservedForMultiLock()).isTrue();
        }

        @Test
        @Tag("ci")
        void aLongWaitBehindAMultiLockIsLoggedOnceForAllThreads() throws Exception {
            Hold hold = blockAMultiLockAt(a);
            Callable<?> takeB = () -> client.lock(b).acquire().release();
            List<Future<?>> waiters = List.of(inBackground(takeB), inBackground(takeB));

            Await.until("the wait is logged", () -> !logged.isEmpty());

            hold.release();
            for (Future<?> waiter : waiters) {
                Await.get(waiter);
            }
            client.close();
            assertThat(logged).singleElement().asString().contains(OPTION, " holder=none", " waiting=");
        }

        @Test
        @Tag("ci")
        void aMultiLockThatWaitsLongIsNotWarnedOfItself() throws Exception {
            Hold hold = client.lock(b + "/later").acquire();

            assertThatThrownBy(() -> client.all(b, hold.name().value()).acquire(within(Duration.ofSeconds(6))))
                    .isInstanceOf(LockTimeoutException.class)
                    .hasMessageNotContaining(OPTION);

            client.close();
            assertThat(logged).isEmpty();
        }
    }
}
