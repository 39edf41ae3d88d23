package io.locker.client;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a program's log is told about its holds, so that a lock that ended or hangs is no riddle. */
class HoldLoggingTest {
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final Logger LOGGER = Logger.getLogger("io.locker.holds");

    private final String name = "log/" + NAMES.incrementAndGet();
    private final Lines lines = new Lines();
    private final List<Locker> clients = new ArrayList<>();
    private final Locker client = client();
    private final DistributedLock lock = client.lock(name);

    /** Keeps what is logged about the locks of this test. */
    private final class Lines extends Handler {
        private final List<String> warnings = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().equals(Level.WARNING) && line.getMessage().contains(" name=" + name + " ")) {
                warnings.add(line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}

        String awaitOne() {
            Await.until("a line is logged", () -> !warnings.isEmpty());
            assertThat(warnings).hasSize(1);
            return warnings.get(0);
        }
    }

    private Locker client() {
        Locker opened = Locker.open(
                "memory:hold-log-" + name.replace('/', '-'),
                LockerOptions.defaults().withLease(Duration.ofMinutes(1)));
        clients.add(opened);
        return opened;
    }

    @BeforeEach
    void listen() {
        LOGGER.addHandler(lines);
    }

    @AfterEach
    void end() {
        clients.forEach(Locker::close);
        LOGGER.removeHandler(lines);
    }

    @Test
    void aLossIsLoggedOnceWithItsReason() throws Exception {
        Hold hold = lock.acquire(AcquireOptions.defaults().purpose("nightly"));
        client().lock(name).breakHolds("it hangs since noon");

        Await.until("the loss is known", () -> !hold.isValid());
        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
        client.close(); // waits for the log

        assertThat(lines.awaitOne())
                .startsWith("A lock was lost while it was held")
                .contains("token=" + hold.token(), "held=", "purpose=nightly", "reason=BROKEN", "it hangs since noon")
                .contains("thread=" + Thread.currentThread().getName());
    }

    @Test
    void aCallbackThatThrowsIsLoggedWithItsLock() throws Exception {
        try (Hold hold = lock.acquire()) {
            hold.onDanger(Duration.ofHours(1), () -> {
                throw new IllegalStateException("a fault of the program");
            });

            assertThat(lines.awaitOne())
                    .startsWith("A callback of a hold failed.")
                    .contains("token=" + hold.token());
        }
    }

    @Test
    void aHoldThatOutlivesItsClientIsLoggedBeforeTheProcessCanEnd() throws Exception {
        Hold hold = lock.acquire();
        long begin = System.nanoTime();

        client.close();

        if (lines.warnings.isEmpty()) {
            Await.withinLease(begin, Duration.ofSeconds(1), "close, which waits a second for the log");
        }
        assertThat(lines.warnings).singleElement().asString().contains("reason=CLOSED", "token=" + hold.token());
    }

    @Test
    void aLossThatIsFoundAtTheReleaseIsLogged() throws Exception {
        Hold hold = lock.acquire(AcquireOptions.defaults().maxHold(Duration.ofSeconds(1)));

        Await.until("its time is over", () -> !hold.isValid());
        hold.close();

        assertThat(lines.awaitOne()).contains("reason=EXPIRED");
    }

    @Test
    void aReleasedOrConvertedHoldIsNotLogged() throws Exception {
        lock.acquire().close();
        Hold looking = lock.update().acquire();
        Hold writing = looking.upgrade();
        writing.releaseAsync().join();

        client.close();

        assertThat(lines.warnings).isEmpty();
    }

    /** Takes something and forgets it, in a frame of its own that keeps nothing. */
    private interface Forgetting {
        void run() throws Exception;
    }

    private void assertIsFoundForgotten(Forgetting take) throws Exception {
        take.run();
        Await.until("it is found", () -> {
            System.gc();
            return !lines.warnings.isEmpty();
        });

        assertThat(lines.awaitOne()).startsWith("A hold was dropped and never released");
        assertThat(client().lock(name).tryAcquire()).isEmpty(); // the work under it may go on
    }

    @Test
    void aLeakedHoldIsLoggedAndKeepsItsLock() throws Exception {
        assertIsFoundForgotten(() -> lock.acquire());
    }

    @Test
    void aLeakedFutureIsLoggedAsALeakedHold() throws Exception {
        assertIsFoundForgotten(() -> Await.get(lock.acquireAsync()));
    }

    @Test
    void aLeakedJucLockIsLoggedAsALeakedHold() throws Exception {
        assertIsFoundForgotten(() -> lock.asJucLock().lock());
    }

    @Test
    void aLeakedUpgradeIsLoggedAsALeakedHold() throws Exception {
        assertIsFoundForgotten(() -> lock.update().acquire().upgrade());
    }

    @Test
    void aMultiLockHoldIsNotLeakedWhileOneOfItsHoldsIsReachable() throws Exception {
        Hold one = several().holds().get(0);
        System.gc();
        Await.always(Duration.ofMillis(100), "one of them is known", () -> {
            System.gc();
            return lines.warnings.stream().noneMatch(line -> line.contains("token=" + one.token()));
        });
        assertThat(one.isValid()).isTrue();
    }

    private MultiHold several() throws InterruptedException {
        return client.all(name, name + "/b").acquire();
    }

    @Test
    void aTimeoutSaysThatThisProcessHoldsTheLock() throws Exception {
        Hold hold = lock.acquire();

        for (Locker asking : List.of(client, client())) {
            LockTimeoutException late = catchThrowableOfType(
                    LockTimeoutException.class, () -> asking.lock(name).acquire(within(Duration.ofMillis(20))));

            assertThat(late)
                    .hasMessageContaining("heldBy=this process")
                    .hasMessageContaining("thread=" + Thread.currentThread().getName());
        }
        hold.close();
    }

    @Test
    void anUpgradeThatWaitsForItsOwnReaderIsLogged() throws Exception {
        Hold reader = lock.shared().acquire();
        Hold updater = lock.update().acquire();
        CompletableFuture<Hold> writer = CompletableFuture.supplyAsync(() -> {
            try {
                return updater.upgrade();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(lines.awaitOne())
                .startsWith("A thread has been waiting a long time for a lock that its own process holds.")
                .contains("thread=" + Thread.currentThread().getName());

        reader.close();
        Await.get(writer).close();
    }

    @Test
    void aThreadThatSubmitsUnderItsOwnHoldIsLogged() throws Exception {
        MergePoint<String, String> echo = client.mergePoint(
                name, MergeOptions.text(), batch -> batch.operations().forEach(one -> one.settle(one.value())));
        CompletableFuture<Hold> held = new CompletableFuture<>();
        FutureTask<String> submits = new FutureTask<>(() -> {
            held.complete(lock.acquire());
            return echo.submit("work");
        });
        Thread thread = new Thread(submits, "confused");
        thread.setDaemon(true);
        thread.start();

        assertThat(lines.awaitOne()).startsWith("A thread is waiting for a lock that it acquired itself.");

        Await.get(held).close();
        assertThat(Await.get(submits)).isEqualTo("work");
    }

    @Test
    void aLongWaitInAMovingQueueIsNotLogged() throws Exception {
        Hold hold = lock.acquire();
        List<CompletableFuture<Hold>> ahead =
                Stream.generate(lock::acquireAsync).limit(30).toList();
        BlockingQueue<Hold> granted = new LinkedBlockingQueue<>();
        for (CompletableFuture<Hold> waiting : ahead) {
            var _ = waiting.thenAccept(granted::add);
        }
        FutureTask<Release> last = new FutureTask<>(() -> lock.acquire().release());
        for (int i = 0; i < ahead.size(); i++) {
            long begin = System.nanoTime();
            Await.letPass(Duration.ofMillis(200));
            if (i == 0) {
                new Thread(last).start();
            }
            hold.close();
            hold = granted.take();
            Await.withinLease(begin, Duration.ofSeconds(1), "one hold of the moving queue");
        }
        hold.close();
        Await.get(last);
        client.close(); // waits for the log

        assertThat(lines.warnings).isEmpty();
    }

    @Test
    void aThreadThatWaitsForItselfIsLogged() throws Exception {
        CompletableFuture<Hold> first = new CompletableFuture<>();
        CompletableFuture<Hold> second = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        first.complete(lock.acquire());
                        second.complete(lock.acquire());
                    } catch (InterruptedException e) {
                        second.completeExceptionally(e);
                    }
                },
                "confused");
        thread.setDaemon(true);
        thread.start();

        assertThat(lines.awaitOne())
                .startsWith("A thread is waiting for a lock that it acquired itself.")
                .contains("thread=confused", "waiting=confused");

        Await.get(first).close();
        Await.get(second).close();
    }
}
