package io.locker.testsupport;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Ticket;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The number of bytes that two clients exchange with their store, for a lock whose queue both have already read. Each
 * figure is a median, so that heartbeats, polls and statement preparation do not count.
 *
 * @param arrival the bytes for taking one more ticket
 * @param handOver the bytes from a release until the other client has the lock
 * @param poll the bytes for a poll that finds no change
 * @param firstLook the bytes for a single read by a third client, which has not read the queue before
 */
public record QueueTrafficBytes(long arrival, long handOver, long poll, long firstLook) {
    private static final int ROUNDS = 41;
    private static final String LOCK = "queue-traffic";

    /**
     * Measures the traffic for a queue of the given length.
     *
     * @param proxy the proxy that counts the bytes
     * @param address the address of an empty store behind the proxy
     * @param waiters the length of the queue, at least 10
     * @return the figures
     * @throws InterruptedException if the thread is interrupted
     */
    public static QueueTrafficBytes measure(FaultProxy proxy, String address, int waiters) throws InterruptedException {
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofMinutes(10)).withRequestTimeout(Duration.ofMinutes(1));
        try (Locker one = Locker.open(address, options);
                Locker two = Locker.open(address, options);
                Locker third = Locker.open(address, options)) {
            List<DistributedLock> locks = List.of(one.lock(LOCK), two.lock(LOCK));
            Hold hold = locks.get(1).acquire();
            List<Ticket> tickets = new ArrayList<>();
            for (int i = 0; i < Math.min(ROUNDS, waiters); i++) {
                tickets.add(locks.get(i % 2).takeTicket());
            }
            for (int i = ROUNDS; i < waiters; i++) {
                CompletableFuture<Hold> _ = locks.get(i % 2).shared().acquireAsync();
            }
            Await.until(
                    Duration.ofMinutes(5),
                    "all claims wait",
                    () -> locks.get(0).inspect().waiters().size() == waiters);
            long[][] bytes = new long[3][ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                long begin = proxy.bytes();
                tickets.add(locks.get(round % 2).takeTicket());
                long arrived = proxy.bytes();
                hold.release();
                hold = tickets.get(round).await();
                long handedOver = proxy.bytes();
                locks.get(round % 2).inspect();
                bytes[0][round] = arrived - begin;
                bytes[1][round] = handedOver - arrived;
                bytes[2][round] = proxy.bytes() - handedOver;
            }
            long before = proxy.bytes();
            third.lock(LOCK).inspect();
            long firstLook = proxy.bytes() - before;
            return new QueueTrafficBytes(median(bytes[0]), median(bytes[1]), median(bytes[2]), firstLook);
        }
    }

    private static long median(long[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
