package io.locker.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Clients of one store in memory, on a clock that goes on only when told. The store can fall silent. */
public final class ElectionScene implements AutoCloseable {
    public static final Duration LEASE = Duration.ofMinutes(1);

    private static final AtomicInteger STORES = new AtomicInteger();
    private static final Set<String> WITHOUT_IO = Set.of("capabilities", "wasReached", "suspend");
    private static final int LONGEST_WAIT = 20_000;

    public final VirtualTime time = new VirtualTime();
    /** When the clients have read the lock of the election. */
    final List<Long> looks = new CopyOnWriteArrayList<>();

    private final String address = "memory:election-" + STORES.incrementAndGet();
    private final List<Locker> clients = new ArrayList<>();
    private final List<Hold> pulses = new ArrayList<>();
    private final AtomicInteger refusedReads = new AtomicInteger();
    private volatile boolean silent;
    private volatile boolean refusing;

    public Locker client() {
        Locker client = client(() -> false);
        keepAlive(client);
        return client;
    }

    /** Makes {@link #pass} wait for a client's heartbeats, so that its session cannot expire by chance. */
    public void keepAlive(Locker client) {
        pulses.add(client.lock("pulse/" + pulses.size()).tryAcquire().orElseThrow());
    }

    /** Returns a client that cannot reach the store while {@code cutOff} is true. */
    public Locker client(BooleanSupplier cutOff) {
        OpenRequest request = new OpenRequest(BackendUri.parse(address), Duration.ofSeconds(5), time);
        StoreBackend store = gate(StoreBackend.class, new MemoryBackendProvider().open(request), cutOff);
        Locker client = Locker.using(
                store,
                LockerOptions.defaults()
                        .withLease(LEASE)
                        .withRequestTimeout(LEASE)
                        .withTime(time));
        clients.add(client);
        return client;
    }

    private <T> T gate(Class<T> type, Object inner, BooleanSupplier cutOff) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if ((silent || cutOff.getAsBoolean()) && !WITHOUT_IO.contains(method.getName())) {
                throw new BackendUnavailableException("The store is silent.", null);
            }
            if (refusing && method.getName().startsWith("read")) {
                refusedReads.incrementAndGet();
                throw BackendUnavailableException.lasting("The store refuses the login.", null);
            }
            if (method.getName().equals("read") && args[0].equals(new LockName("billing"))) {
                looks.add(time.nanos());
            }
            try {
                Object result = method.invoke(inner, args);
                return result instanceof StoreSessions ? gate(StoreSessions.class, result, cutOff) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    /** From now on no request is answered. */
    void silence() {
        silent = true;
    }

    /** Refuses all reads for the given time, counted from the first one, and returns how many the clients sent. */
    public int refuseReadsFor(Duration duration) {
        refusing = true;
        await("a read is refused", () -> {
            time.advance(Duration.ofMillis(5));
            return refusedReads.get() > 0;
        });
        long end = time.nanos() + duration.toNanos();
        await("the time is over", () -> {
            time.advance(Duration.ofMillis(20));
            return time.nanos() - end >= 0;
        });
        refusing = false;
        return refusedReads.getAndSet(0);
    }

    /** Lets time pass by small steps, in each of which the clients send the heartbeats that are due. */
    public void pass(Duration all) {
        Duration step = LEASE.dividedBy(12);
        for (Duration left = all; !left.isNegative() && !left.isZero(); left = left.minus(step)) {
            time.advance(left.compareTo(step) < 0 ? left : step);
            pulses.stream()
                    .filter(Hold::isValid)
                    .forEach(pulse -> await("the heartbeats are answered", () -> isAlive(pulse)));
        }
    }

    private boolean isAlive(Hold pulse) {
        time.advance(Duration.ZERO); // for timers that another thread has set late
        return pulse.remaining().compareTo(LEASE.dividedBy(2)) > 0;
    }

    /** Waits for what other threads do, on the clock of the machine. */
    public static void await(String what, BooleanSupplier condition) {
        for (int i = 0; i < LONGEST_WAIT && !condition.getAsBoolean(); i++) {
            LockSupport.parkNanos(1_000_000);
        }
        assertThat(condition.getAsBoolean()).as(what).isTrue();
    }

    /** Does what may wait by the clients' clock, which goes on meanwhile. */
    public void meanwhile(Runnable task) {
        CompletableFuture<?> done = CompletableFuture.runAsync(task);
        await("it is done", () -> {
            time.advance(Duration.ofMillis(10));
            return done.isDone();
        });
        done.join();
    }

    @Override
    public void close() {
        silent = false;
        clients.forEach(client -> meanwhile(client::close));
    }
}
