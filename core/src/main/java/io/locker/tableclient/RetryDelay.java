package io.locker.tableclient;

/**
 * The delay before the next attempt. It is shorter while a heartbeat waits to be sent, so that the lease does not
 * expire meanwhile.
 */
final class RetryDelay {
    private static final long MAX_FOR_HEARTBEAT = 100_000_000L;

    private long since;
    private long delay;

    RetryDelay(long now) {
        since = now;
    }

    void start(long nanos, long now) {
        since = now;
        delay = nanos;
    }

    long endsAt(boolean heartbeatWaits) {
        return since + (heartbeatWaits ? Math.min(delay, MAX_FOR_HEARTBEAT) : delay);
    }
}
