package io.locker.replica;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.ClaimObserver;
import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.memory.MemoryLog;
import io.locker.spi.Capabilities;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Clients that come to a log that is not new, and entries that a client does not know. */
@Timeout(180)
@Tag("ci")
final class LogJoiningTest {
    private static final int CYCLES = 6_000;
    private static final int MILLION = 1_000_000;
    private static final int HELD = 100;
    private static final long SOME_HEAP = 16L << 20;
    private static final LockerOptions HASTY = LockerOptions.defaults().withRequestTimeout(Duration.ofMillis(300));

    private final MemoryLog log = new MemoryLog(TimeSource.system());
    private final LogBackend raw = log.open();
    private final Locker first = client();

    private Locker client() {
        return Locker.using(
                log.open(),
                LockerOptions.defaults().withLease(Duration.ofMinutes(1)).withKeptLocks(false));
    }

    @AfterEach
    void close() {
        first.close();
        raw.close();
    }

    @Test
    void aNewClientStartsFromASnapshotAndTokensKeepRising() throws Exception {
        Hold last = first.lock("a").acquire();
        for (int i = 0; i < CYCLES; i++) {
            last.release();
            last = first.lock("a").acquire();
        }
        Await.until("a snapshot was saved", () -> raw.newest().isPresent());
        assertThatThrownBy(() -> raw.follow(1, new Nobody())).isInstanceOf(BackendUnavailableException.class);

        try (Locker newcomer = client()) {
            assertThat(newcomer.lock("a").tryAcquire()).isEmpty();
            last.release();
            try (Hold next = newcomer.lock("a").acquire()) {
                assertThat(next.token()).isGreaterThan(last.token());
            }
        }
    }

    @Test
    @Tag("slow")
    @Timeout(900)
    @ResourceLock(Resources.GLOBAL) // it measures the heap of the whole process
    void aMillionEntriesCostANewcomerOneSnapshot() throws Exception {
        List<Hold> held = new ArrayList<>();
        for (int i = 0; i < HELD; i++) {
            held.add(first.lock("held/" + i).acquire());
        }
        takeAndRelease(MILLION / 20);
        long early = usedHeap();
        takeAndRelease(MILLION / 2 - MILLION / 20);
        long late = usedHeap();
        long begin = System.nanoTime();
        try (Locker newcomer = client()) {
            assertThat(newcomer.lock("held/0").tryAcquire()).isEmpty();
            Duration took = Await.inTime(begin, Duration.ofSeconds(5), "a newcomer joins");
            long joined = usedHeap();

            System.out.println("A newcomer joined behind " + MILLION + " entries. took="
                    + DurationText.of(took) + " itsHeap=" + (joined - late) / 1_024
                    + "KiB heapOfTheFirst=" + late / 1_024 + "KiB after100000=" + early / 1_024 + "KiB");
            assertThat(raw.append("locker-log 1 looks 1")).isGreaterThan(MILLION);
            assertThat(late - early).isLessThan(SOME_HEAP);
            assertThat(joined - late).isLessThan(SOME_HEAP);
        }
        held.forEach(Hold::close);
    }

    private void takeAndRelease(int times) throws InterruptedException {
        for (int i = 0; i < times; i++) {
            first.lock("busy/" + i % HELD).acquire().release();
        }
    }

    private static long usedHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    @Test
    void aCallerIsToldHowFarAJoiningClientHasCaughtUp() throws Exception {
        for (int i = 0; i < 100; i++) {
            first.lock("a").acquire().release();
        }
        CountDownLatch goOn = new CountDownLatch(1);
        LogBackend slow = new SlowLog(log.open(), 100, goOn);
        try (Locker newcomer = Locker.using(slow, HASTY)) {
            Await.until(Await.SOON, "it is told of the hundred entries that came", () -> {
                Throwable told = catchThrowable(() -> newcomer.lock("a").tryAcquire());
                assertThat(told).isInstanceOf(BackendUnavailableException.class);
                return String.valueOf(told).contains("phase=CATCHING_UP applied=100 target=2");
            });
            goOn.countDown();

            Await.until("it takes part", () -> isFree(newcomer));
        }
    }

    @Test
    void anUnlimitedWaitOutlastsASlowReplay() throws Exception {
        first.lock("a").acquire().release();
        CountDownLatch goOn = new CountDownLatch(1);
        acquireAcrossTimeout(new SlowLog(log.open(), 1, goOn), goOn::countDown);
    }

    @Test
    void anUnlimitedWaitOutlastsASnapshotSearchThatTimesOut() throws Exception {
        AtomicBoolean searching = new AtomicBoolean(true);
        acquireAcrossTimeout(failingSearch(searching, true), () -> searching.set(false));
    }

    @Test
    void anUnlimitedWaitFailsOnALogThatHasNeverResponded() {
        try (Locker newcomer = Locker.using(failingSearch(new AtomicBoolean(true), false), HASTY)) {
            assertThatThrownBy(() -> newcomer.lock("a").acquire()).isInstanceOf(BackendUnavailableException.class);
        }
    }

    /** The log recovers only when the client has reported a retry, so the first attempt always fails. */
    private static void acquireAcrossTimeout(LogBackend slow, Runnable recover) throws InterruptedException {
        try (Locker newcomer = Locker.using(slow, LockerOptions.defaults().withRequestTimeout(Duration.ofSeconds(2)))) {
            newcomer.addObserver((name, mode) -> new ClaimObserver() {
                @Override
                public void retrying(LockException cause) {
                    recover.run();
                }
            });
            try (Hold hold = newcomer.lock("a").acquire()) {
                assertThat(hold.isValid()).isTrue();
            }
        }
    }

    private LogBackend failingSearch(AtomicBoolean failing, boolean responds) {
        LogBackend inner = log.open();
        return (LogBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogBackend.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("newest") && failing.get()) {
                        throw new BackendUnavailableException("The search timed out.", null);
                    }
                    return method.getName().equals("isLoadingSnapshot") ? responds : method.invoke(inner, arguments);
                });
    }

    private static boolean isFree(Locker client) {
        try {
            return client.lock("a").inspect().isFree();
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    @Test
    void anUnknownEntryStopsTheClientWithAnError() throws Exception {
        Hold hold = first.lock("a").acquire();

        raw.append("locker-log 2 later 1\ndance a");

        Loss loss = Await.get(hold.lost());
        assertThat(loss.detail()).contains("version=2");
        assertThat(hold.isValid()).isFalse();
        assertThatThrownBy(() -> first.lock("b").acquire())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("version=2");
    }

    @Test
    void aPermanentFailureEndsALongWaitAtOnce() throws Exception {
        Hold hold = first.lock("a").acquire();
        raw.append("locker-log 2 later 1\ndance a");
        Await.get(hold.lost());

        // Without an answer at once, the time of this test runs out.
        assertThatThrownBy(() -> first.lock("b").acquire(within(Duration.ofHours(1))))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("version=2");
    }

    /** A log that stops its delivery behind an entry until it may go on. */
    private record SlowLog(LogBackend inner, long last, CountDownLatch goOn) implements LogBackend {
        @Override
        public Subscription follow(long from, Follower follower) {
            return inner.follow(from, new Follower() {
                @Override
                public void entry(Entry entry) {
                    if (entry.index() > last) {
                        Await.until("it may go on", () -> goOn.getCount() == 0);
                    }
                    follower.entry(entry);
                }

                @Override
                public void ended(BackendUnavailableException why) {
                    follower.ended(why);
                }
            });
        }

        @Override
        public long append(String entry) {
            return inner.append(entry);
        }

        @Override
        public void save(Snapshot snapshot) {
            inner.save(snapshot);
        }

        @Override
        public Optional<Snapshot> newest() {
            return inner.newest();
        }

        @Override
        public long madeAt() {
            return inner.madeAt();
        }

        @Override
        public Capabilities capabilities() {
            return inner.capabilities();
        }

        @Override
        public void close() {
            goOn.countDown();
            inner.close();
        }
    }

    /** Hears nothing. */
    private static final class Nobody implements LogBackend.Follower {
        @Override
        public void entry(LogBackend.Entry entry) {}

        @Override
        public void ended(BackendUnavailableException why) {}
    }
}
