package io.locker.spi;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A key-value store with conditional writes, from which {@link io.locker.versioned.VersionedBackend} builds a complete
 * backend.
 *
 * <p>A key has 1 to {@value #MAX_KEY_LENGTH} characters of {@code [0-9a-z]}. Its first character is its kind. A store
 * that shares a server between applications keeps their keys apart itself, as with a table or a prefix. A value is
 * non-empty Unicode text without the character NUL. A version is opaque. A key never has the same version with two
 * different values, even if it was deleted in between. The version may depend on the value alone, because Locker never
 * writes the same value to a key twice.
 *
 * <p>The operations on one key are linearizable. Every method may be called from any thread. A timeout is positive, and
 * includes any connect. Locker enforces it with a {@link io.locker.versioned.StoreRunner}, unless the client's clock
 * does not {@linkplain TimeSource#followsRealTime follow real time}. A call should still end soon after its timeout,
 * because it occupies one of a bounded number of threads. Writes to keys of the kind {@code s} are heartbeats, and
 * should not wait behind other requests. A store that extends {@link io.locker.versioned.AbstractVersionedStore} can
 * also ask for retries and pauses.
 *
 * <p>A store never sends a write again unless it is certain that the first attempt changed nothing: the second attempt
 * would report a conflict with the first. A failed call throws {@link BackendUnavailableException} or
 * {@link NotPermittedException} if nothing was changed, and otherwise {@link OutcomeUnknownException}.
 *
 * <p>Locker calls the store on threads of its own, with up to 32 requests and 8 heartbeats at the same time. An
 * interrupt of the application's thread never reaches the store.
 */
public interface VersionedStore extends AutoCloseable {
    /** The maximum length of a key, in characters. */
    int MAX_KEY_LENGTH = 821;

    /** The maximum number of keys in a call of {@link #getAll}. */
    int MAX_BATCH = 100;

    /**
     * Reads an item, never from a stale copy.
     *
     * @param key the key
     * @param timeout the maximum time for the call
     * @return the item; empty if the key is absent
     * @throws BackendUnavailableException if the server did not respond; a retry is safe
     */
    Optional<Item> get(String key, Duration timeout);

    /**
     * Returns whether the server's protocol guarantees that {@link #get} is never stale, however replicas and proxies
     * are configured. If it does not, Locker confirms with two writes that a session is absent. The result never
     * changes. No I/O.
     *
     * @return false unless overridden
     */
    default boolean guaranteesFreshReads() {
        return false;
    }

    /**
     * Reads several items in one request, for polls and for display. The result need not be an atomic snapshot, and
     * replicas need not have confirmed it. It may leave out any key, which Locker then reads with {@link #get}.
     *
     * @param keys 1 to {@value #MAX_BATCH} keys of one kind
     * @param timeout the maximum time for the call
     * @return the items by key, with an empty one for a key that is known to be absent; no entries unless overridden
     * @throws BackendUnavailableException if the server did not respond; a retry is safe
     */
    default Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
        return Map.of();
    }

    /**
     * Returns the least number of keys that Locker reads with {@link #getAll}. The result never changes. No I/O.
     *
     * @return {@link Integer#MAX_VALUE} unless overridden
     */
    default int minBatch() {
        return Integer.MAX_VALUE;
    }

    /**
     * Writes a value if the key has the expected version, or creates the key if it is absent and expected to be.
     *
     * @param put the write and its condition
     * @param timeout the maximum time for the call
     * @return the new version; empty if the condition was not met, in which case nothing was written
     * @throws BackendUnavailableException if nothing was written; a retry is safe
     * @throws OutcomeUnknownException if the value may have been written, or may be written later
     */
    Optional<String> put(Put put, Duration timeout);

    /**
     * Deletes a key if it has the expected version.
     *
     * @param key the key
     * @param expectedVersion the version that the key must have
     * @param timeout the maximum time for the call
     * @return false if the key is absent or has another version, in which case nothing was deleted
     * @throws BackendUnavailableException if nothing was deleted; a retry is safe
     * @throws OutcomeUnknownException if the key may have been deleted, or may be deleted later
     */
    boolean delete(String key, String expectedVersion, Duration timeout);

    /**
     * Lists items in the order of their keys, in which digits precede letters. The page need not be an atomic snapshot,
     * but reflects every write that returned before the call.
     *
     * <p>If the server returns fewer items than the limit, or a key is deleted meanwhile, this method must fetch more
     * until the page is full or the end is reached.
     *
     * @param prefix the prefix of the keys; at least one character
     * @param after the page has only greater keys than this one, which need not exist; empty for the first page
     * @param limit the maximum number of items; positive. A page with fewer items is the last one
     * @param timeout the maximum time for the call
     * @return the items of one page
     * @throws BackendUnavailableException if the server did not respond; a retry is safe
     */
    List<Item> list(String prefix, String after, int limit, Duration timeout);

    /**
     * Lists items in any order, from the server's cursor. The pages of a scan contain each key at most once, and every
     * key that exists throughout it. They reflect every write that returned before the scan began. Calls {@link #list}
     * unless overridden.
     *
     * @param prefix the prefix of the keys; at least one character, and the same for all pages
     * @param cursor the cursor of the previous page; empty for the first page
     * @param limit the maximum number of items; positive. Any page may have fewer, or none
     * @param timeout the maximum time for the call
     * @return one page
     * @throws BackendUnavailableException if the server did not respond, or the cursor has expired; a new scan is safe
     */
    default ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
        List<Item> items = list(prefix, cursor, limit, timeout);
        return new ScanPage(items, items.size() < limit ? "" : items.getLast().key());
    }

    /**
     * Returns whether the server keeps keys in order, so that {@link #list} reads only the items that it returns. A
     * store that returns false overrides {@link #scan}. The result never changes. No I/O.
     *
     * @return true unless overridden
     */
    default boolean hasKeyOrder() {
        return true;
    }

    /**
     * Returns the maximum size of a value. The result never changes. No I/O.
     *
     * @return the size in bytes of UTF-8; at least 16,384
     */
    int maxValueBytes();

    /**
     * Returns whether a confirmed write survives a restart of the server. The result never changes. No I/O.
     *
     * @return false unless overridden
     */
    default boolean isDurable() {
        return false;
    }

    /**
     * Returns the server's clock, which the store keeps up to date from its responses or in {@link #readClock}. Without
     * a clock, the backend lacks {@link Capability#STORE_TIME}, and a client must watch a dead holder for a whole lease
     * before it takes the lock. The result never changes. No I/O.
     *
     * @return empty unless overridden
     */
    default Optional<ServerClock> clock() {
        return Optional.empty();
    }

    /**
     * Asks the server for its time, and reports it to the {@linkplain #clock clock}. Locker calls this method if it
     * needs the time and the last response did not include it, which can be once for each heartbeat. A store whose
     * responses always include the time need not override it.
     *
     * @param timeout the maximum time for the call
     * @throws BackendUnavailableException if the server did not respond; a retry is safe
     */
    default void readClock(Duration timeout) {}

    /**
     * Returns the feed that reports writes. Without a feed, the backend lacks {@link Capability#PUSH}, and waiters only
     * poll. The result never changes. No I/O.
     *
     * @return empty unless overridden
     */
    default Optional<ChangeFeed> changeFeed() {
        return Optional.empty();
    }

    /**
     * Closes the connections of an idle client. The next call connects again. This method must not wait for the
     * network, and does nothing unless overridden.
     */
    default void suspend() {}

    /** Releases connections and threads, and ends all subscriptions. A second call does nothing. */
    @Override
    void close();

    /**
     * A key with its value.
     *
     * @param key the key
     * @param value the value
     * @param version the version, which is that returned by the {@link #put} that wrote the value
     */
    record Item(String key, String value, String version) {

        /**
         * Validates the components.
         *
         * @param key the key
         * @param value the value
         * @param version the version
         */
        public Item {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(value, "value");
            Objects.requireNonNull(version, "version");
        }
    }

    /**
     * A page of a {@link #scan}.
     *
     * @param items the items, in any order
     * @param cursor the opaque position of the next page; empty if there is none
     */
    record ScanPage(List<Item> items, String cursor) {

        /**
         * Validates the components, and copies the items.
         *
         * @param items the items
         * @param cursor the position of the next page
         */
        public ScanPage {
            items = List.copyOf(items);
            Objects.requireNonNull(cursor, "cursor");
        }

        /**
         * Returns whether this page ends the scan.
         *
         * @return true if the cursor is empty
         */
        public boolean isLast() {
            return cursor.isEmpty();
        }
    }

    /**
     * A conditional write.
     *
     * @param key the key
     * @param expectedVersion the version that the key must have; null if the key must be absent
     * @param value the value to write
     * @param subscribers the subscribers that the {@link ChangeFeed} notifies of this write; a store without a feed
     *     ignores them
     */
    record Put(String key, @Nullable String expectedVersion, String value, Set<String> subscribers) {

        /**
         * Validates the components, and copies the subscribers.
         *
         * @param key the key
         * @param expectedVersion the version that the key must have; null if the key must be absent
         * @param value the value to write
         * @param subscribers the subscribers to notify
         */
        public Put {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(value, "value");
            subscribers = Set.copyOf(subscribers);
        }
    }
}
