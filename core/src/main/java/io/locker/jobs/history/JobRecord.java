package io.locker.jobs.history;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import io.locker.internal.store.ValueSwap;
import io.locker.internal.store.ValueSwap.Reading;
import io.locker.jobs.history.RecordDraft.Replacement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes one record of one job. All I/O throws a {@link LockException} if the backend fails or refuses.
 *
 * <p>A client changes a record under the record's lock. On a store, the writes of an ordinary run try a
 * {@link ValueSwap} first, which has the same effect with one request instead of three. A swap may build on what this
 * instance has read or written moments ago, because the store refuses it if the record has changed since.
 *
 * <p>If the store refuses the swap or does not confirm it, the client locks the record after all. Taking that lock also
 * makes a delayed swap fail.
 *
 * <p>We rejected two other alternatives. Sending the attach together with the release would save only one request for
 * each write. A single record for all of a job's data would save more, but would change the stored format.
 */
public final class JobRecord {
    /** The maximum retention, and the only one that a backend without a clock accepts. */
    public static final Duration UNTIL_REPLACED = Duration.ofDays(3650);

    private static final Duration MIN_RETENTION = Duration.ofDays(90);

    /** A request fails early if it has used less than a quarter of its time. */
    private static final int EARLY_FRACTION = 4;

    /** For this long, the client's clock can stand in for the backend's in the age of a value. */
    private static final Duration RECENT = Duration.ofSeconds(1);

    private final JobClient client;
    private final JobRecordKind kind;
    private final DistributedLock lock;
    private volatile @Nullable Seen seen;

    /** The record in the last response, and when that came. The response to a swap is decoded only on demand. */
    private record Seen(Supplier<Reading> reading, long at) {}

    /** What a client makes of a record. It is applied again if another client has written the record meanwhile. */
    public interface Change<T> {
        /** Reads the record from the draft, and may give it a new text. */
        T apply(RecordDraft draft);
    }

    /** Creates the access to a record. No I/O. */
    public JobRecord(JobClient client, LockName job, JobRecordKind kind) {
        this.client = client;
        this.kind = kind;
        lock = client.lock(kind.lockOf(job));
    }

    /** Returns how long to keep a record of a job that is due again after the given time. */
    public static Duration retention(Duration due) {
        return Collections.min(List.of(MIN_RETENTION.plus(due), UNTIL_REPLACED));
    }

    public LockInfo inspect() {
        return lock.inspect();
    }

    /** Reads the record with one request, for a check that {@link #changeAfter} may follow. */
    public Reading read() {
        return readForSwap().orElseGet(() -> new Reading(inspect(), Optional.empty()));
    }

    private Optional<Reading> readForSwap() {
        Optional<Reading> reading = client.readForSwap(lock.name());
        reading.ifPresent(found -> seen = new Seen(() -> found, client.time().nanos()));
        return reading;
    }

    /** Makes the read of a {@link #readAndChange} that follows shortly. Sends nothing to a backend without swaps. */
    Optional<Reading> readAhead() {
        return unlessFailingEarly(this::readForSwap, Optional.empty());
    }

    /** Returns the record if this instance has read or swapped it moments ago. No I/O. */
    public Optional<LockInfo> justSeen() {
        return recent().map(last -> last.reading.get().lock());
    }

    private Optional<Seen> recent() {
        return Optional.ofNullable(seen).filter(last -> client.since(last.at).compareTo(RECENT) < 0);
    }

    /** Like {@link #changeAfter}, but reads the record itself, unless it has just seen it. */
    public <T> T readAndChange(Change<T> change) throws InterruptedException {
        Seen last = recent().orElse(null);
        Reading known = last == null ? null : last.reading.get();
        if (last != null && known != null && known.swap().isPresent()) {
            return changeAfter(known, client.since(last.at), change);
        }
        Optional<Reading> reading = readAhead();
        return reading.isPresent() ? changeAfter(reading.get(), change) : change(change);
    }

    /**
     * Applies a change with one swap if the record is still as it was read, and otherwise under its lock. After a
     * failure, the swap may take effect until the next write of the record, so only {@link #change} can take it back.
     */
    public <T> T changeAfter(Reading reading, Change<T> change) throws InterruptedException {
        return changeAfter(reading, Duration.ZERO, change);
    }

    private <T> T changeAfter(Reading reading, Duration sinceReading, Change<T> change) throws InterruptedException {
        seen = null;
        ValueSwap swap = reading.swap().orElse(null);
        if (swap == null || Thread.currentThread().isInterrupted()) {
            return change(change);
        }
        Optional<AttachedValue> value = reading.lock()
                .value()
                .map(read -> new AttachedValue(read.text(), read.age().plus(sinceReading)));
        RecordDraft draft = new RecordDraft(value, swap.token());
        T result = change.apply(draft);
        Replacement next = draft.replacement().orElse(null);
        if (next == null) {
            return result;
        }
        if (!next.text().isEmpty()
                && unlessFailingEarly(() -> client.send(lock.name(), swap, next.text(), keepFor(next)), false)) {
            client.backlog().backendAnswered();
            seen = new Seen(swap::written, client.time().nanos());
            return result;
        }
        // The acquire decides the fate of the swap: it has arrived by now, or never will.
        return change(locked -> locked.hasText(next.text()) ? result : change.apply(locked));
    }

    /** The lock's requests are repeated for a whole timeout, which a caller must not wait for twice. */
    private <T> T unlessFailingEarly(Supplier<T> request, T otherwise) {
        long sentAt = client.time().nanos();
        try {
            return request.get();
        } catch (LockException e) {
            if (client.since(sentAt).compareTo(client.requestTimeout().dividedBy(EARLY_FRACTION)) >= 0) {
                throw e;
            }
            return otherwise;
        }
    }

    /** Applies a change under the record's lock, and returns its result. */
    public <T> T change(Change<T> change) throws InterruptedException {
        seen = null;
        Hold hold = acquire();
        client.logLossOf(hold, false); // a write under a lost hold is refused
        boolean outage = false;
        try {
            RecordDraft draft = new RecordDraft(hold.attached(), hold.token());
            T result = change.apply(draft);
            draft.replacement().ifPresent(next -> hold.attach(next.text(), keepFor(next)));
            return result;
        } catch (LockException e) {
            outage = JobBacklog.isTransient(e);
            throw e;
        } finally {
            if (outage) {
                client.releaseInOutage(hold);
            } else {
                release(hold);
            }
        }
    }

    /** The client repeats a release that fails, but the next request should not wait for the same outage. */
    private void release(Hold hold) {
        try {
            hold.release();
            client.backlog().backendAnswered();
        } catch (LockException | IllegalStateException failedOrClosed) {
            client.backlog().backendFailed();
        }
    }

    /** Applies a change that has no result, under the record's lock. */
    public void update(Consumer<RecordDraft> change) throws InterruptedException {
        change(draft -> {
            change.accept(draft);
            return true;
        });
    }

    /** Writers are brief, so one that outlasts the wait may have died. */
    private Hold acquire() throws InterruptedException {
        AcquireOptions options =
                client.briefWait().purpose(JobRecordKind.WRITER_PURPOSE).nameTemplate("{job}" + kind.suffix());
        try {
            return lock.acquire(options);
        } catch (LockTimeoutException busy) {
            if (!client.expireDeadSessions(lock.name())) {
                throw busy;
            }
            return lock.acquire(options);
        }
    }

    private Duration keepFor(Replacement next) {
        return client.backendHasClock() || next.text().isEmpty() ? next.retention() : UNTIL_REPLACED;
    }

    /** Returns the refusal to replace a value that a program, or a later version, has attached. */
    public NotPermittedException foreignValue() {
        return new NotPermittedException(
                "The value attached to the job's history lock is not a job history. lock=" + lock.name(), null);
    }

    /** Deletes the record if there is one. A user who may not inspect its lock cannot have written it. */
    public void deleteIfPresent() throws InterruptedException {
        try {
            if (!kind.isStoredIn(inspect())) {
                return;
            }
        } catch (NotPermittedException refused) {
            return;
        }
        update(RecordDraft::delete);
    }
}
