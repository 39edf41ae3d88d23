package io.locker.benchmarks.growth;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.internal.holding.PendingHold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The clients and the names of one measurement. */
final class Stage implements AutoCloseable {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Duration.ofMinutes(1));

    private final String prefix = UUID.randomUUID().toString().substring(0, 8);
    private final List<Locker> clients = new ArrayList<>();
    private final List<Object> kept = new ArrayList<>();
    private final String address;
    private final int size;

    Stage(String address, int size) {
        this.address = address.equals("memory:") ? address + prefix : address;
        this.size = size;
    }

    int size() {
        return size;
    }

    /** Returns the name of the crowded lock, which is also the prefix of all other names. */
    String name() {
        return prefix;
    }

    String name(int index) {
        return prefix + "/" + index;
    }

    /** Opens a client, with its session. */
    Locker client() throws InterruptedException {
        Locker client = Locker.open(address, PATIENT);
        clients.add(client);
        client.lock("first/" + prefix).acquire().close();
        return client;
    }

    /** Keeps holds reachable until the end, so that the client does not take them for leaked. */
    <T> T keep(T holds) {
        kept.add(holds);
        return holds;
    }

    /** Returns one result for each index below the size. */
    <T> List<T> each(IntFunction<T> call) {
        return IntStream.range(0, size).mapToObj(call).toList();
    }

    /** Starts an acquire for each index, and waits until all of them hold. */
    List<Hold> hold(IntFunction<CompletableFuture<Hold>> acquire) {
        return keep(join(each(acquire)));
    }

    /** Starts an acquire for each index, and waits until all of them wait. */
    List<CompletableFuture<Hold>> queue(IntFunction<CompletableFuture<Hold>> acquire) {
        List<CompletableFuture<Hold>> turns = each(acquire);
        turns.forEach(turn -> ((PendingHold<?>) turn).waiting().join());
        return keep(turns);
    }

    /** Starts an acquire for each index, and waits until all of them have timed out. */
    void timeOut(IntFunction<CompletableFuture<Hold>> acquire) {
        join(each(index -> acquire.apply(index).handle((hold, failure) -> {
            if (!(failure instanceof LockTimeoutException)) {
                throw new CompletionException("An acquire did not time out.", failure);
            }
            return true;
        })));
    }

    static <T> List<T> join(List<CompletableFuture<T>> futures) {
        return futures.stream().map(CompletableFuture::join).toList();
    }

    /** Closes the waiters' clients first, which were opened last, so that no queue is served. */
    @Override
    public void close() {
        for (int i = clients.size() - 1; i >= 0; i--) {
            clients.get(i).close();
        }
        kept.clear();
    }
}
