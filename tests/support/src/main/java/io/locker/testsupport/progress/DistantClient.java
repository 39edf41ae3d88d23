package io.locker.testsupport.progress;

import io.locker.Locker;
import io.locker.testkit.contract.LockSubject;
import java.time.Duration;

/**
 * A client with a way of its own to the backend.
 *
 * @param locker the client
 * @param cutOff interrupts the way
 * @param reconnect restores it
 */
public record DistantClient(Locker locker, Runnable cutOff, Runnable reconnect) implements AutoCloseable {
    /**
     * Puts a client without a network at a distance.
     *
     * @param client the client
     * @param roundTrip the delay of each response
     * @return the distant client
     */
    public static DistantClient of(LockSubject.Client client, Duration roundTrip) {
        client.faults().delayReplies(roundTrip);
        return new DistantClient(client.locker(), client.faults()::cutOff, client.faults()::reconnect);
    }

    @Override
    public void close() {
        reconnect.run();
        locker.close();
    }
}
