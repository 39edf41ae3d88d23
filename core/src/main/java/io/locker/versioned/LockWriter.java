package io.locker.versioned;

import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.VersionedStore.Put;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes one attempt to write a lock, with a revision that obeys the {@link RevisionFloor}. The cache keeps the result
 * of each request, so a retry continues where a call ran out of time. This class is thread-safe.
 */
final class LockWriter {
    private final StoreClient client;
    private final StoreTime time;
    private final RevisionFloor floor;
    private final VersionCache cache;
    private final FreeLocks freeLocks;
    private final OpenCalls calls;

    /**
     * What an attempt writes.
     *
     * @param next the new document and inbox, with the revision and the time of the old document
     * @param revises whether the document is new
     * @param flush false if the write need not be durable, provided that it frees a lock that no other client writes
     */
    record Edit(String key, LockValue next, boolean revises, Set<String> wake, boolean flush) {}

    /**
     * A write that may share a request.
     *
     * @param placeholder what a creation writes first
     */
    record SharedWrite(
            Write write, LockValue value, @Nullable LockValue placeholder) {}

    LockWriter(StoreClient client, StoreTime time, RevisionFloor floor, VersionCache cache, FreeLocks freeLocks) {
        this.client = client;
        this.time = time;
        this.floor = floor;
        this.cache = cache;
        this.freeLocks = freeLocks;
        calls = new OpenCalls();
    }

    /** Returns the calls that may write. Once they are closed, this writer starts no further write of a document. */
    OpenCalls calls() {
        return calls;
    }

    /** Returns the value that was written, or null if the key is no longer as known. */
    @Nullable
    LockValue write(Edit edit, KnownLock known, Contention contention, Deadline deadline) {
        KnownLock base = known;
        if (edit.revises && known.version() == null) {
            // After a refusal, separate requests let the store report a key that Locker has not written.
            boolean atOnce = !contention.hasLost() && client.acceptsBulkWrites();
            base = atOnce ? createWithDocument(edit, deadline) : createEmpty(edit.key, deadline);
            if (base == null) {
                return null;
            }
            if (!base.value().isFree()) {
                return base.value();
            }
        }
        if (mustReadFloor(edit, base)) {
            floor.refreshShared(deadline);
            cache.put(edit.key, new KnownLock(base.value(), base.version(), true));
        }
        return put(edit, base.version(), contention.isQuiet(), deadline);
    }

    private static boolean mustReadFloor(Edit edit, KnownLock existing) {
        return edit.revises && edit.next.revision() == 0 && !existing.floorWasRead();
    }

    /** Returns the edit as one write of a batch; null if it needs another request first. */
    @Nullable
    SharedWrite forBatch(Edit edit, KnownLock known, Deadline deadline) {
        String version = known.version();
        if (version == null) {
            return edit.revises ? creation(edit, deadline) : null;
        }
        return mustReadFloor(edit, known) ? null : replacement(edit, version, deadline);
    }

    private SharedWrite creation(Edit edit, Deadline deadline) {
        LockValue first = prepare(edit, deadline);
        LockValue empty = new LockValue(0, first.writtenAt(), null, List.of());
        Put put = new Put(edit.key, null, first.encode(), edit.wake);
        return new SharedWrite(Write.creation(put, empty.encode(), first.revision()), first, empty);
    }

    private SharedWrite replacement(Edit edit, String version, Deadline deadline) {
        LockValue value = prepare(edit, deadline);
        Write write = Write.replacement(edit.key, version, value.encode());
        return new SharedWrite(edit.flush || !value.isFree() ? write : write.unflushed(), value, null);
    }

    /** Remembers and returns the key as a write has left it; null unless it wrote its value or its placeholder. */
    @Nullable
    KnownLock onResult(SharedWrite sent, Result result) {
        LockValue written = switch (result.outcome()) {
            case WRITTEN -> sent.value;
            case PLACEHOLDER -> sent.placeholder;
            case REFUSED, SKIPPED, UNKNOWN -> null;
        };
        if (written == null) {
            return null;
        }
        Put put = sent.write.put();
        String replaced = Objects.requireNonNullElse(put.expectedVersion(), FreeLocks.NO_VERSION);
        return remember(put.key(), new KnownLock(written, result.version()), replaced);
    }

    /**
     * Has the server take all steps of a first document. Returns the key as written: with the document, or empty if the
     * client must read the floor. Returns null if another client has written the key.
     */
    private @Nullable KnownLock createWithDocument(Edit edit, Deadline deadline) {
        SharedWrite creation = creation(edit, deadline);
        Result result = client.writeShared(creation.write, deadline);
        return result.outcome() == Outcome.SKIPPED ? createEmpty(edit.key, deadline) : onResult(creation, result);
    }

    /** A key must exist before the floor is read for it. */
    private @Nullable KnownLock createEmpty(String key, Deadline deadline) {
        LockValue empty = new LockValue(0, stamp(), null, List.of());
        return client.putRetryable(key, null, empty.encode(), deadline)
                .map(version -> remember(key, new KnownLock(empty, version), FreeLocks.NO_VERSION))
                .orElse(null);
    }

    /** A write that races with other clients, or wakes one, waits for no batch: a busy client would lose its turns. */
    private @Nullable LockValue put(Edit edit, @Nullable String version, boolean isQuiet, Deadline deadline) {
        if (version != null && isQuiet && edit.wake.isEmpty() && client.acceptsBulkWrites()) {
            SharedWrite shared = replacement(edit, version, deadline);
            return onResult(shared, client.writeShared(shared.write, deadline)) == null ? null : shared.value;
        }
        LockValue value = prepare(edit, deadline);
        Optional<String> written = client.put(new Put(edit.key, version, value.encode(), edit.wake), deadline);
        if (written.isEmpty()) {
            return null;
        }
        remember(
                edit.key,
                new KnownLock(value, written.get()),
                Objects.requireNonNullElse(version, FreeLocks.NO_VERSION));
        return value;
    }

    /** Returns the new value with its revision and its time, or throws if the call must not write any more. */
    private LockValue prepare(Edit edit, Deadline deadline) {
        calls.requireOpen();
        client.latency().requireTimeToWrite(deadline);
        LockValue next = edit.next;
        long revision = edit.revises ? floor.next(next.revision()) : next.revision();
        long writtenAt = edit.revises || next.document() == null ? stamp() : next.writtenAt();
        return new LockValue(revision, writtenAt, next.document(), next.inbox());
    }

    /** The upper bound, so that the age of a grant or of an attached value is never overstated. */
    private long stamp() {
        return time.exists() ? time.latest() : time.timeOfDay();
    }

    /** Records the state of a key for later writes, and for its {@linkplain FreeLocks#observe deletion}. */
    KnownLock remember(String key, KnownLock known, @Nullable String replaced) {
        cache.put(key, known);
        floor.observe(known.value().revision());
        if (client.isWriter()) {
            freeLocks.observe(key, known, replaced);
        }
        return known;
    }
}
