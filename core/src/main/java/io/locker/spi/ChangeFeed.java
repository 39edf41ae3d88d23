package io.locker.spi;

/**
 * Notifies subscribers of the writes to a {@link VersionedStore} that {@linkplain VersionedStore.Put#subscribers name
 * them}. A notification may be late, repeated or out of order. One that names only the key may also be spurious, and
 * costs its receiver a read.
 */
public interface ChangeFeed {

    /**
     * Starts a subscription. This method neither waits for the network nor fails: the feed connects in the background,
     * and reconnects with a back-off until the subscription is closed.
     *
     * <p>Each write that names the subscriber and starts after this method has returned is followed by a call of
     * {@link Listener#changed}, {@link Listener#written} or {@link Listener#gap}. So a feed that cannot replay writes
     * reports a gap whenever it has connected, including the first time.
     *
     * @param subscriber 1 to 40 characters of {@code [0-9a-z]}; it has at most one subscription at a time
     * @param listener the listener to notify
     * @return the subscription, to be closed by the caller
     */
    Subscription subscribe(String subscriber, Listener listener);

    /**
     * Returns whether notifications usually take longer than a poll. Waiters then poll as often as without a feed. The
     * result never changes. No I/O.
     *
     * @return false unless overridden
     */
    default boolean isLate() {
        return false;
    }

    /** Receives notifications on a thread of the store. Its methods return at once and do not throw. */
    interface Listener {

        /**
         * Called once a write is visible to {@link VersionedStore#get}.
         *
         * @param key the key that was written
         */
        void changed(String key);

        /**
         * Called in place of {@link #changed} by a feed that has the value. A waiter may take its grant from it without
         * a read, so the write must be as durable as one that {@link VersionedStore#get} shows: no failover may undo
         * it. Calls {@link #changed} unless overridden.
         *
         * @param item the key with the value and the version that one write gave it
         */
        default void written(VersionedStore.Item item) {
            changed(item.key());
        }

        /** Called when notifications may have been lost, once the feed delivers them again. */
        void gap();
    }

    /** A subscription to a feed. */
    interface Subscription extends AutoCloseable {

        /**
         * Ends the subscription and its requests, without waiting for the network. A notification that is already in
         * progress may still arrive. A second call does nothing.
         */
        @Override
        void close();
    }
}
