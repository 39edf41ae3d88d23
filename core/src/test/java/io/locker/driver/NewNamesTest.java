package io.locker.driver;

import static io.locker.driver.ObservedStore.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.memory.VirtualTime;
import io.locker.spi.DocumentCache;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What it costs to acquire and release a lock whose name was never used. */
final class NewNamesTest {
    private static final int NAMES = 2 * RecentLocks.MOST;

    /** Leaves room above what interpreted code allocates. Compiled code allocates less. */
    private static final int MAX_BYTES_PER_CYCLE = 9_500;

    private final CountingTime time = new CountingTime();
    private final ObservedStore store = new ObservedStore(time);
    private final LockerOptions options =
            LockerOptions.defaults().withTime(time).withLease(Duration.ofDays(2));

    @AutoClose
    private final Locker locker = Locker.using(store.backend(), options);

    private int nextName;

    /** A test clock that knows which timers were set and not cancelled. */
    private static final class CountingTime implements TimeSource {
        final VirtualTime clock = new VirtualTime();
        final Set<Timer> timers = ConcurrentHashMap.newKeySet();

        @Override
        public long nanos() {
            return clock.nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            Timer timer = clock.at(atNanos, task);
            timers.add(timer);
            return () -> {
                timers.remove(timer);
                timer.cancel();
            };
        }
    }

    private void cycles(Locker client, int count, AcquireOptions how) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            client.lock("order/" + nextName++).acquire(how).close();
        }
    }

    private int timersLeftBy(AcquireOptions how) throws InterruptedException {
        cycles(locker, 1, AcquireOptions.defaults());
        int before = time.timers.size();
        cycles(locker, NAMES, how);
        return time.timers.size() - before;
    }

    @Test
    void freeLocksShareOneTimer() throws InterruptedException {
        assertThat(timersLeftBy(AcquireOptions.defaults())).isOne();
    }

    @Test
    void locksThatKeepTheirRecordsShareOneTimer() throws InterruptedException {
        assertThat(timersLeftBy(AcquireOptions.defaults().holdAtLeast(Duration.ofMinutes(1))))
                .isOne();
    }

    @Test
    void anAcquireAndReleaseTakeTwoRequestsOnTheCallingThread() throws InterruptedException {
        cycles(locker, 1, AcquireOptions.defaults());
        List<String> requests = new CopyOnWriteArrayList<>();
        Thread caller = Thread.currentThread();
        store.beforeCall = method -> requests.add(Thread.currentThread().equals(caller) ? method : "background");

        cycles(locker, 2, AcquireOptions.defaults());

        assertThat(requests).containsExactly("compareAndSet", "release", "compareAndSet", "release");
    }

    @Test
    void theClientRemembersABusyLockForAWhile() throws InterruptedException {
        try (Locker other = Locker.open(store.address, options);
                Hold hold = other.lock("busy").acquire()) {
            assertThat(locker.lock("busy").tryAcquire()).isEmpty();
            assertThat(locker.lock("busy").tryAcquire()).isEmpty();
            assertThat(store.calls("compareAndSet")).isOne(); // only the first try took the lock to be free

            await(() -> {
                assertThat(locker.lock("busy").tryAcquire()).isEmpty();
                time.clock.advance(Duration.ofSeconds(2));
                return store.calls("compareAndSet") > 1;
            });
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    @Timeout(60)
    void anAcquireAndReleaseTakeNoClientWideMutex() throws Exception {
        cycles(locker, NAMES, AcquireOptions.defaults());
        DocumentCache cache = new DocumentCache(bytes -> "0", 0);
        List<Object> mutexes = new ArrayList<>();
        findMutexes(List.of(locker, cache), Collections.newSetFromMap(new IdentityHashMap<>()), mutexes);
        assertThat(mutexes).hasSizeGreaterThanOrEqualTo(5);

        Release release = holding(
                mutexes,
                () -> CompletableFuture.supplyAsync(() -> {
                            LockName name = new LockName("free");
                            assertThat(cache.resolve(name, cache.get(name), LockRecord.ABSENT))
                                    .isPresent();
                            return locker.lock(name.value())
                                    .tryAcquire()
                                    .orElseThrow()
                                    .release();
                        })
                        .get());

        assertThat(release).isEqualTo(Release.RELEASED);
    }

    private static <T> T holding(List<Object> mutexes, Callable<T> work) throws Exception {
        if (mutexes.isEmpty()) {
            return work.call();
        }
        List<Object> rest = mutexes.subList(1, mutexes.size());
        if (!(mutexes.getFirst() instanceof ReentrantLock lock)) {
            synchronized (mutexes.getFirst()) {
                return holding(rest, work);
            }
        }
        lock.lock();
        try {
            return holding(rest, work);
        } finally {
            lock.unlock();
        }
    }

    /** Follows the fields of Locker's own classes, up to the store and the clock. */
    private static void findMutexes(Object object, Set<Object> seen, List<Object> found) throws IllegalAccessException {
        if (object == null || object instanceof StoreBackend || object instanceof TimeSource || !seen.add(object)) {
            return;
        }
        if (object instanceof ReentrantLock || object.getClass() == Object.class) {
            found.add(object);
        } else if (object instanceof Map<?, ?> map) {
            findMutexes(map.values(), seen, found);
        } else if (object instanceof Collection<?> elements) {
            for (Object element : elements) {
                findMutexes(element, seen, found);
            }
        } else if (object.getClass().getName().startsWith("io.locker.")) {
            if (Stream.of(object.getClass().getDeclaredMethods())
                    .anyMatch(method -> Modifier.isSynchronized(method.getModifiers()))) {
                found.add(object);
            }
            for (Field field : object.getClass().getDeclaredFields()) {
                field.setAccessible(true);
                findMutexes(field.get(object), seen, found);
            }
        }
    }

    @Test
    void anAcquireAndReleaseAllocateLittle() throws InterruptedException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Locker plain = Locker.open(store.address, LockerOptions.defaults().withLease(Duration.ofDays(2)))) {
            cycles(plain, NAMES, AcquireOptions.defaults()); // loads the classes
            long before = threads.getCurrentThreadAllocatedBytes();

            cycles(plain, NAMES, AcquireOptions.defaults());

            assertThat((threads.getCurrentThreadAllocatedBytes() - before) / NAMES)
                    .isBetween(1L, (long) MAX_BYTES_PER_CYCLE);
        }
    }
}
