package io.locker.driver;

import io.locker.spi.Backend;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.time.Duration;

/**
 * What a client does differently on a clock that only a test advances, or on a store whose outages only a test can end.
 * A test that is blocked in a call can do neither, so such a client must not wait for them.
 *
 * @param threadTime the clock by which the client's threads wait for each other, which always advances by itself
 * @param mayKeepLocks whether the client may keep locks, which it gives back by a timer
 * @param maxUnbatchedLocks up to how many locks poll by themselves, which spares them the wait for a batch. A batch
 *     waits for a timer, so a test's clock would have to advance further for the same result
 * @param recentHoldAge until when a hold is too recent to be named as a blocker; zero on a test's clock, which says
 *     nothing about real age
 * @param longestWaitForWork for how long, by the threads' clock, a closing client waits for running work, unless its
 *     request timeout is shorter. A test's timeout may be minutes, because it is meant for a clock that costs no time
 * @param retriesOutages whether waits, releases and jobs outlast a failed request; if not, they end with it
 */
public record ClientPolicies(
        TimeSource threadTime,
        boolean mayKeepLocks,
        int maxUnbatchedLocks,
        Duration recentHoldAge,
        Duration longestWaitForWork,
        boolean retriesOutages) {

    /** Chooses the policies of a new client. No I/O. */
    public static ClientPolicies of(TimeSource time, Backend backend) {
        return of(time, !(backend instanceof StoreBackend store) || store.recoversFromOutages());
    }

    static ClientPolicies of(TimeSource time, boolean retriesOutages) {
        return time.followsRealTime()
                ? new ClientPolicies(time, true, 8, Duration.ofMillis(2_500), Duration.ofDays(1), retriesOutages)
                : new ClientPolicies(
                        TimeSource.system(),
                        false,
                        Integer.MAX_VALUE,
                        Duration.ZERO,
                        Duration.ofSeconds(2),
                        retriesOutages);
    }
}
