package io.locker.client;

import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.driver.RecentBreaks;
import java.util.Optional;

/** Gives the web page access to the {@link RecentBreaks} of a client. */
public final class BreakReasons {
    private BreakReasons() {}

    /** Returns why a hold of a client's lock was broken; empty if that client does not know of a break. No I/O. */
    public static Optional<String> of(DistributedLock lock, FencingToken token) {
        return ((ClientLock) lock).breaks().reason(lock.name(), token);
    }
}
