package io.locker.versioned;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.VersionedStore.Put;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.UnreadableDataException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the records of locks. A record is one value, so each change is a conditional write that is repeated
 * after a conflict. A write with an unknown outcome is never repeated. This class is thread-safe.
 */
final class LockRecords {
    private final StoreClient client;
    private final StoreTime time;
    private final RevisionFloor floor;
    private final VersionCache cache;
    private final FreeLocks freeLocks;

    /**
     * A change of one lock.
     *
     * @param apply returns the new document and inbox, or null if the change does not apply to a value
     * @param revises whether the change writes a document
     * @param wake the sessions to wake
     * @param maxBytes the maximum size of the new value
     */
    private record Change(
            Function<LockValue, @Nullable LockValue> apply, boolean revises, Set<String> wake, int maxBytes) {}

    LockRecords(StoreClient client, StoreTime time, RevisionFloor floor, VersionCache cache, FreeLocks freeLocks) {
        this.client = client;
        this.time = time;
        this.floor = floor;
        this.cache = cache;
        this.freeLocks = freeLocks;
    }

    LockRecord read(LockName name) {
        Deadline deadline = client.newDeadline();
        time.refresh(deadline);
        LockValue value = fetch(Keys.ofLock(name.value()), deadline).value();
        freeLocks.deleteExcess(deadline);
        if (time.isBlurred() && mayJustHaveChanged(name, value)) {
            time.sharpen(deadline);
        }
        return value.toRecord(time.earliest());
    }

    /** Returns whether a minimum hold time or a value ends between the bounds of the server's time. */
    private boolean mayJustHaveChanged(LockName name, LockValue value) {
        String document = value.document();
        try {
            long end = document == null
                    ? 0
                    : LockDocumentCodec.decode(name, document, value.revision(), value.writtenAt())
                            .nextChange();
            return end > time.earliest() && end <= time.latest();
        } catch (UnreadableDataException reportedByTheClient) {
            return false;
        }
    }

    LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        Set<String> subscribers = subscribers(wake);
        if (requests.isEmpty() && subscribers.isEmpty()) {
            return read(name);
        }
        List<InboxEntry> entries = requests.stream()
                .map(request -> new InboxEntry(ValueHeader.nonce(), request))
                .toList();
        // Clients add no claim to a record that is half full. This stops those that have not seen it fill up.
        int maxBytes = client.store().maxValueBytes();
        int limit = requests.stream().anyMatch(InboxRequest::isClaim) ? maxBytes / 8 * 5 : maxBytes;
        return update(name, new Change(value -> append(value, entries), false, subscribers, limit))
                .record();
    }

    private static LockValue append(LockValue value, List<InboxEntry> entries) {
        List<InboxEntry> inbox = new ArrayList<>(value.inbox());
        inbox.addAll(entries);
        return new LockValue(value.revision(), value.writtenAt(), value.document(), inbox);
    }

    SwapResult compareAndSet(Swap swap) {
        int maxBytes = client.store().maxValueBytes();
        return update(
                swap.name(),
                new Change(value -> swapped(value, swap), swap.document() != null, subscribers(swap.wake()), maxBytes));
    }

    private static @Nullable LockValue swapped(LockValue value, Swap swap) {
        long revision = value.document() == null ? 0 : value.revision();
        if (revision != swap.expected() || !swap.taken().fits(value.inbox())) {
            return null;
        }
        Set<String> taken = Set.copyOf(swap.taken().ids());
        List<InboxEntry> inbox = value.inbox().stream()
                .filter(entry -> !taken.contains(entry.id()))
                .toList();
        return new LockValue(value.revision(), value.writtenAt(), swap.document(), inbox);
    }

    private Set<String> subscribers(Set<String> wake) {
        return client.store().changeFeed().isPresent() ? wake : Set.of();
    }

    /**
     * A cached value can justify a write, which the store checks. Any other result needs a value that was just read.
     */
    private SwapResult update(LockName name, Change change) {
        String key = Keys.ofLock(name.value());
        Deadline deadline = client.newDeadline();
        time.refresh(deadline);
        if (change.revises) {
            time.sharpen(deadline); // minimum hold times count from the upper bound
        }
        KnownLock known = cache.get(key);
        for (boolean isCached = true; ; isCached = false) {
            LockValue next = change.apply.apply(known.value());
            if (next == null || (next.isFree() && known.value().isFree() && change.wake.isEmpty())) {
                if (!isCached) {
                    return new SwapResult(next != null, known.value().toRecord(time.earliest()));
                }
            } else if (fits(name, next, change, isCached)) {
                LockValue written = write(key, known.version(), next, change, deadline);
                if (written != null) {
                    freeLocks.deleteExcess(deadline);
                    return new SwapResult(true, written.toRecord(time.earliest()));
                }
                deadline.backOff();
            }
            known = fetch(key, deadline);
        }
    }

    /** Returns whether a value is small enough, or throws if it is not and rests on a current one. */
    private static boolean fits(LockName name, LockValue next, Change change, boolean isCached) {
        if (3L * next.length() + LockValue.MAX_OVERHEAD * (1L + next.inbox().size()) <= change.maxBytes) {
            return true;
        }
        int bytes = next.encode().getBytes(UTF_8).length + LockValue.MAX_OVERHEAD;
        if (bytes > change.maxBytes && !isCached) {
            throw BackendUnavailableException.lasting(
                    "The lock's document and inbox would be too large for the store; use fewer waiters, or shorter"
                            + " texts and values. name=" + name.value() + " bytes=" + bytes + " limit="
                            + change.maxBytes,
                    null);
        }
        return bytes <= change.maxBytes;
    }

    /** Returns the value that was written, or null if the key no longer has the version. */
    private @Nullable LockValue write(
            String key, @Nullable String version, LockValue next, Change change, Deadline deadline) {
        String expected = version;
        if (change.revises && expected == null) {
            expected = createEmpty(key, deadline);
            if (expected == null) {
                return null;
            }
        }
        long revision = change.revises ? floor.next(next.revision(), deadline) : next.revision();
        long writtenAt = change.revises || next.document() == null ? stamp() : next.writtenAt();
        LockValue value = new LockValue(revision, writtenAt, next.document(), next.inbox());
        String written = client.put(new Put(key, expected, value.encode(), change.wake), deadline)
                .orElse(null);
        return written == null
                ? null
                : remember(key, new KnownLock(value, written), expected).value();
    }

    /** A key must exist before the floor is read for it. */
    private @Nullable String createEmpty(String key, Deadline deadline) {
        LockValue empty = new LockValue(0, stamp(), null, List.of());
        String version =
                client.putRetryable(key, null, empty.encode(), deadline).orElse(null);
        if (version != null) {
            remember(key, new KnownLock(empty, version), null);
        }
        return version;
    }

    /** The upper bound, so that the age of a grant or of an attached value is never overstated. */
    private long stamp() {
        return time.exists() ? time.latest() : time.timeOfDay();
    }

    private KnownLock fetch(String key, Deadline deadline) {
        return remember(key, client.get(key, deadline).map(KnownLock::of).orElse(KnownLock.ABSENT), null);
    }

    private KnownLock remember(String key, KnownLock known, @Nullable String replaced) {
        cache.put(key, known);
        floor.observe(known.value().revision());
        if (client.isWriter()) {
            freeLocks.observe(key, known, replaced);
        }
        return known;
    }
}
