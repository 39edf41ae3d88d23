package io.locker.internal.store;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.VersionedStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A versioned store that can change several keys of locks in one request. The request need not be atomic: other clients
 * may write between any two of its steps. A wrapper of stores implements this interface too, or it would hide it.
 */
public interface BulkWriteStore extends VersionedStore {
    /** The maximum number of keys in a call. */
    int MAX_KEYS = 100;

    /** Returns whether a store implements this interface, and {@linkplain #acceptsBulkWrites accepts its calls}. */
    static boolean isOfferedBy(VersionedStore store) {
        return store instanceof BulkWriteStore bulk && bulk.acceptsBulkWrites();
    }

    /** Returns whether the other methods may be called. The result can change with the servers. No I/O. */
    boolean acceptsBulkWrites();

    /** Returns whether creations and replacements can share a round trip. If not, they queue separately. No I/O. */
    default boolean sendsMixedBatchAtOnce() {
        return true;
    }

    /**
     * Returns whether {@link #writeAll} may get {@linkplain Write#unflushed unflushed} writes. Each read must then be
     * fresh, and show only what is durable. The result can change with the servers. No I/O.
     */
    default boolean acceptsUnflushedWrites() {
        return false;
    }

    /**
     * Performs writes to different keys.
     *
     * @param writes 1 to {@value #MAX_KEYS} writes, whose values together are at most twice as large as one may be
     * @return the result of each write, in the same order
     * @throws BackendUnavailableException if nothing but a placeholder was written; a retry is safe
     * @throws OutcomeUnknownException if any value may have been written, or may be written later
     */
    List<Result> writeAll(List<Write> writes, Duration timeout);

    /**
     * Has the server end a {@link #writeAll} of several writes that is in progress, which frees its connection. Any of
     * the writes may still take effect. Returns false if the store cannot do that.
     */
    default boolean abort(List<Write> writes, Duration timeout) {
        return false;
    }

    /**
     * Deletes each of 1 to {@value #MAX_KEYS} keys that has its expected version. After a failure, any of them may have
     * been deleted.
     */
    void deleteAll(Map<String, String> versions, Duration timeout);

    /**
     * A {@linkplain #creation creation} or a {@linkplain #replacement replacement}.
     *
     * @param placeholder the value with which a creation begins; null for a replacement
     * @param revision the number that must exceed the revision floor; 0 for a replacement
     * @param flush whether the write must be durable before the store confirms it
     */
    record Write(Put put, @Nullable String placeholder, long revision, boolean flush) {
        public Write(Put put, @Nullable String placeholder, long revision) {
            this(put, placeholder, revision, true);
        }

        /**
         * Returns a write that gives an absent key its first document. The server takes three steps <b>in this
         * order</b>, and stops at the first that fails:
         *
         * <ol>
         *   <li>It creates the key with the placeholder.
         *   <li>It checks that the revision floor is absent, or readable and below the revision. It must see every
         *       write that had returned when the first step took effect.
         *   <li>It writes the value if the key still has the version of the placeholder.
         * </ol>
         *
         * <p>A store that cannot check the floor always stops after the first step.
         */
        public static Write creation(Put put, String placeholder, long revision) {
            return new Write(put, placeholder, revision);
        }

        /** Returns a write that acts as a {@link VersionedStore#put} without subscribers. */
        public static Write replacement(String key, String expectedVersion, String value) {
            return new Write(new Put(key, expectedVersion, value, Set.of()), null, 0);
        }

        /** Returns this write as one that a failover may undo, until a read or a durable write has seen it. */
        public Write unflushed() {
            return new Write(put, placeholder, revision, false);
        }

        /** Returns whether this write creates its key. */
        public boolean isCreation() {
            return placeholder != null;
        }
    }

    /** What became of a write. */
    enum Outcome {
        /** The value was written. */
        WRITTEN,
        /** The key was created, but has only the placeholder. */
        PLACEHOLDER,
        /** The key did not meet the condition, and the value was not written. */
        REFUSED,
        /** The value was not written, although the key may meet the condition. */
        SKIPPED,
        /** The value may have been written. */
        UNKNOWN
    }

    /**
     * The result of a write.
     *
     * @param version the version of the value or of the placeholder; empty for the other outcomes
     * @param failure the server's error behind an unknown outcome; null if there was none
     */
    record Result(Outcome outcome, String version, @Nullable LockException failure) {
        public Result(Outcome outcome, String version) {
            this(outcome, version, null);
        }

        public static Result of(Outcome outcome) {
            return new Result(outcome, "");
        }
    }
}
