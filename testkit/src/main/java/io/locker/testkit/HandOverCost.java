package io.locker.testkit;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Ticket;
import io.locker.memory.VirtualTime;
import io.locker.spi.StoreBackend;
import io.locker.testkit.fault.FaultyStore;
import io.locker.testkit.fault.PausableTime;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Counts the requests that pass a lock from one client of a store to the next. */
public final class HandOverCost {
    private static final String NAME = "hand-over/42";

    private HandOverCost() {}

    /**
     * Queues three clients, and counts the second hand-over, whose sender knows the whole queue. The clients' clock is
     * stopped, so they never poll.
     *
     * @param stores a function that opens the same store for another client
     * @return the reads and writes of both clients, from the release to the grant
     * @throws ExecutionException if a client does not get the lock
     */
    public static long requests(Supplier<StoreBackend> stores) throws ExecutionException {
        PausableTime time = new PausableTime(new VirtualTime());
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withTime(time);
        FaultyStore releasing = new FaultyStore(stores.get(), time);
        FaultyStore waiting = new FaultyStore(stores.get(), time);
        try (Locker first = Locker.using(stores.get(), options);
                Locker second = Locker.using(releasing, options);
                Locker third = Locker.using(waiting, options)) {
            Hold firstHold = first.lock(NAME).tryAcquire().orElseThrow();
            Ticket secondTicket = second.lock(NAME).takeTicket();
            Ticket thirdTicket = third.lock(NAME).takeTicket();
            firstHold.close();
            Hold secondHold = Await.get(secondTicket.onTurn());

            long before = roundTrips(releasing) + roundTrips(waiting);
            secondHold.close();
            Hold thirdHold = Await.get(thirdTicket.onTurn());
            long requests = roundTrips(releasing) + roundTrips(waiting) - before;
            thirdHold.close();
            return requests;
        }
    }

    private static long roundTrips(FaultyStore store) {
        return store.faults().calls().roundTrips();
    }
}
