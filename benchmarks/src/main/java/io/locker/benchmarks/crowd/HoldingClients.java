package io.locker.benchmarks.crowd;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Java clients that hold many locks. A client has a session for each lease, so its leases differ by a millisecond. */
final class HoldingClients implements AutoCloseable {
    private static final int BATCH = 500;

    private final Size size;
    private final List<Locker> clients = new ArrayList<>();
    private final List<Hold> holds = new ArrayList<>();

    /** The totals over all clients, and the shortest lease. */
    record Size(int clients, int sessions, int locks, Duration lease) {
        Size {
            if (clients > sessions || sessions > locks) {
                throw new IllegalArgumentException("Each client needs a session, and each session needs a lock.");
            }
        }
    }

    HoldingClients(Size size) {
        this.size = size;
    }

    /** Opens the clients, and takes all locks. The sessions take turns, so the first holds are one of each. */
    void acquire(String address) {
        for (int client = 0; client < size.clients(); client++) {
            clients.add(Locker.open(address, LockerOptions.defaults().withLease(size.lease())));
        }
        for (int from = 0; from < size.locks(); from += BATCH) {
            List<CompletableFuture<Hold>> batch = IntStream.range(from, Math.min(size.locks(), from + BATCH))
                    .mapToObj(this::acquireAsync)
                    .toList();
            batch.forEach(hold -> holds.add(hold.join()));
        }
    }

    private CompletableFuture<Hold> acquireAsync(int lock) {
        int session = lock % size.sessions();
        return clients.get(session % size.clients())
                .lock("orders/" + lock)
                .acquireAsync(AcquireOptions.within(Duration.ofMinutes(1)).lease(lease(session)));
    }

    private Duration lease(int session) {
        return size.lease().plusMillis(session / size.clients());
    }

    /** Returns whether each session has been lost, or renewed after the given {@link System#nanoTime}. */
    boolean areSettledSince(long moment) {
        return IntStream.range(0, size.sessions()).allMatch(session -> {
            Duration withoutRenewal = lease(session).minusNanos(System.nanoTime() - moment);
            Hold hold = holds.get(session);
            return !hold.isValid() || hold.remaining().compareTo(withoutRenewal) > 0;
        });
    }

    long lost() {
        return holds.stream().filter(hold -> !hold.isValid()).count();
    }

    String describe() {
        return clients.size() + " clients hold " + (holds.size() - lost()) + " locks in "
                + holds.stream().map(Hold::session).distinct().count() + " sessions, with a lease of "
                + size.lease().toSeconds() + " s.";
    }

    @Override
    public void close() {
        clients.forEach(Locker::close);
    }
}
