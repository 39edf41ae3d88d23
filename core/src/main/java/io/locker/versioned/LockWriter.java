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
        if (edit.revises && edit.next.revision() == 0 && !base.floorWasRead()) {
            floor.refreshShared(deadline);
            cache.put(edit.key, new KnownLock(base.value(), base.version(), true));
        }
        return put(edit, base.version(), contention.isQuiet(), deadline);
    }

    /**
     * Has the server take all steps of a first document. Returns the key as written: with the document, or empty if the
     * client must read the floor. Returns null if another client has written the key.
     */
    private @Nullable KnownLock createWithDocument(Edit edit, Deadline deadline) {
        LockValue first = prepare(edit, deadline);
        LockValue empty = new LockValue(0, first.writtenAt(), null, List.of());
        Put put = new Put(edit.key, null, first.encode(), edit.wake);
        Result result = client.writeShared(Write.creation(put, empty.encode(), first.revision()), deadline);
        if (result.outcome() == Outcome.REFUSED) {
            return null;
        }
        if (result.outcome() == Outcome.SKIPPED) {
            return createEmpty(edit.key, deadline);
        }
        LockValue written = result.outcome() == Outcome.WRITTEN ? first : empty;
        return remember(edit.key, new KnownLock(written, result.version()), FreeLocks.NO_VERSION);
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
        LockValue value = prepare(edit, deadline);
        Optional<String> written;
        if (version != null && isQuiet && edit.wake.isEmpty() && client.acceptsBulkWrites()) {
            Write write = Write.replacement(edit.key, version, value.encode());
            Result result = client.writeShared(edit.flush || !value.isFree() ? write : write.unflushed(), deadline);
            written = result.outcome() == Outcome.WRITTEN ? Optional.of(result.version()) : Optional.empty();
        } else {
            written = client.put(new Put(edit.key, version, value.encode(), edit.wake), deadline);
        }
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
