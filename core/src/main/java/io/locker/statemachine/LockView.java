package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.queue.WaitQueue;
import io.locker.statemachine.Grant.LingeringGrant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A live, read-only view of one lock. */
public abstract sealed class LockView permits LockState {
    /** A claim in the queue, and the number that it drew. */
    record Waiter(Claim claim, long number) {}

    final LockName name;
    final LockGrants holders;

    final WaitQueue<ClaimId, Waiter> queue;

    @Nullable
    ClaimId upgrading;

    @Nullable
    LockAttachment attached;

    long drawn;

    /** The notes (Settled or Broken) for claims that no longer wait or hold. Usually empty. */
    private Map<ClaimId, Reply> notes = Collections.emptyMap();

    LockView(LockName name) {
        this.name = name;
        holders = new LockGrants();
        queue = new WaitQueue<>(Waiter::number);
    }

    LockView(LockView other) {
        name = other.name;
        holders = new LockGrants(other.holders);
        queue = new WaitQueue<>(other.queue);
        notes = other.notes.isEmpty() ? notes : new LinkedHashMap<>(other.notes);
        upgrading = other.upgrading;
        attached = other.attached;
        drawn = other.drawn;
    }

    public final LockName name() {
        return name;
    }

    /**
     * Returns whether the lock has no state worth keeping: no holder, no waiter, no unread note, and no value that
     * outlives its holders. It then equals one that was never used.
     */
    public final boolean isIdle() {
        return isFree() && notes.isEmpty() && (attached == null || attached.until() == 0);
    }

    /** Returns the next in the queue, or null if nobody waits. */
    final @Nullable Waiter head() {
        return queue.head();
    }

    /** Returns whether nobody holds or awaits the lock. */
    final boolean isFree() {
        return holders.isEmpty() && queue.isEmpty();
    }

    /** Returns the number of permits of the semaphore; 0 if the lock is used with modes, or is free. */
    public final int limit() {
        Waiter head = head();
        return head == null ? holders.limit() : head.claim().demand().limit();
    }

    /** Returns the live holds in the order in which they were granted. A hold that lingers is not among them. */
    public final List<Grant> grants() {
        return List.copyOf(holders.living());
    }

    /** Returns whether a current or lingering grant has the given token; 0 matches any grant. */
    public final boolean hasGrant(long token) {
        return holders.has(token);
    }

    /** Returns the grant of a lock at which there is nothing else; null if there is. */
    final @Nullable Grant onlyGrant() {
        boolean isAlone = queue.isEmpty() && upgrading == null && attached == null && notes.isEmpty();
        return isAlone ? holders.only() : null;
    }

    /** Returns whether the lock consists of one claim's hold, with no other grant, no waiter, no note and no value. */
    public final boolean hasOnlyHoldOf(ClaimId id) {
        return upgrading == null && attached == null && notes.isEmpty() && queue.isEmpty() && holders.isAlone(id);
    }

    /** Returns whether one of the {@linkplain #grants() grants} is open: it has no token yet. */
    public final boolean hasOpenGrant() {
        for (Grant grant : holders.living()) {
            if (grant.isOpen()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the lock has a kept grant, regardless of any waiters. */
    public final boolean hasKeptGrant() {
        Grant only = holders.only();
        return only != null && only.isKept();
    }

    /** Returns the holds that were released but still exclude others. */
    public final List<LingeringGrant> lingering() {
        return List.copyOf(holders.lingering());
    }

    /** Returns the waiting claims in queue order, without a hold that waits to become exclusive. */
    public final List<Claim> queue() {
        return queue.all().stream().map(Waiter::claim).toList();
    }

    /** Returns the claims that wait with work that a holder may do for them, in queue order. */
    public final List<Claim> waitingWork() {
        List<Claim> work = new ArrayList<>();
        for (Waiter waiter : queue.all()) {
            if (waiter.claim().carriesWork()) {
                work.add(waiter.claim());
            }
        }
        return Collections.unmodifiableList(work);
    }

    /** Returns the length of the queue, plus one for a hold that waits to become exclusive. */
    public final int waiting() {
        return queue.size() + (upgrading == null ? 0 : 1);
    }

    /** Returns the claim of the hold that waits to become exclusive, if there is one. */
    public final Optional<ClaimId> upgrading() {
        return Optional.ofNullable(upgrading);
    }

    /** Returns the live hold of a claim; empty if the claim does not hold the lock. */
    public final Optional<Grant> grant(ClaimId id) {
        return Optional.ofNullable(holders.grant(id));
    }

    /** Returns how many claims wait in front of a claim; empty if it is not in the queue. */
    public final OptionalInt position(ClaimId id) {
        Waiter waiter = queue.get(id);
        return waiter == null ? OptionalInt.empty() : OptionalInt.of(queue.inFrontOf(waiter));
    }

    /**
     * Returns the current status of a claim: Granted, Queued, Settled or Broken; Released while its hold lingers;
     * Unknown if the lock has no such claim.
     */
    public final Reply standing(ClaimId id) {
        Grant grant = holders.grant(id);
        if (grant != null) {
            return new Reply.Granted(grant);
        }
        Waiter waiter = queue.get(id);
        if (waiter != null) {
            return new Reply.Queued(queue.inFrontOf(waiter), waiter.number());
        }
        if (holders.lingers(id)) {
            return Reply.RELEASED;
        }
        return notes.getOrDefault(id, Reply.UNKNOWN);
    }

    final Reply brokenOrUnknown(ClaimId id) {
        return brokenNote(id).<Reply>map(note -> note).orElse(Reply.UNKNOWN);
    }

    /** Returns whether no claim has an unread note, which is a result or the note of a broken hold. */
    public final boolean hasNoNotes() {
        return notes.isEmpty();
    }

    /** Returns the notes, which the caller must not change. */
    final Map<ClaimId, Reply> notes() {
        return notes;
    }

    final void note(ClaimId id, Reply note) {
        if (notes.isEmpty()) {
            notes = new LinkedHashMap<>();
        }
        notes.put(id, note);
    }

    /** Removes and returns the note for a claim; null if there is none. */
    final @Nullable Reply takeNote(ClaimId id) {
        return notes.isEmpty() ? null : notes.remove(id);
    }

    /** Returns the value that a holder attached, if any. It may have expired: see {@link LockAttachment#until()}. */
    public final Optional<LockAttachment> attached() {
        return Optional.ofNullable(attached);
    }

    /** Returns the result of a claim whose work a holder has done; empty if there is none or it was fetched. */
    public final Optional<String> result(ClaimId id) {
        return notes.get(id) instanceof Reply.Settled settled ? Optional.of(settled.result()) : Optional.empty();
    }

    /** Returns the notes of the broken holds whose holders have not read them yet. */
    public final List<Reply.Broken> brokenNotes() {
        return notes.isEmpty()
                ? List.of()
                : notes.values().stream()
                        .filter(Reply.Broken.class::isInstance)
                        .map(Reply.Broken.class::cast)
                        .toList();
    }

    /** Returns who broke the hold of a claim, and why; empty if there is no such note. */
    public final Optional<Reply.Broken> brokenNote(ClaimId id) {
        return notes.get(id) instanceof Reply.Broken broken ? Optional.of(broken) : Optional.empty();
    }

    /** Returns the holders, then the waiters in queue order, then the claims with notes. Omits lingering holds. */
    public final List<ClaimId> claims() {
        List<ClaimId> claims = new ArrayList<>(holders.size() + queue.size() + notes.size());
        for (Grant grant : holders.living()) {
            claims.add(grant.claim().id());
        }
        for (Waiter waiter : queue.all()) {
            claims.add(waiter.claim().id());
        }
        claims.addAll(notes.keySet());
        return claims;
    }

    /** Returns the sorted sessions that have a claim, a hold or a note here. A lingering hold belongs to none. */
    public final Set<String> sessions() {
        Set<String> sessions = new TreeSet<>();
        claims().forEach(id -> sessions.add(id.session()));
        return sessions;
    }

    /** Returns the latest claim's queue number: how many have been issued since the lock was last idle. */
    public final long drawn() {
        return drawn;
    }

    /** Returns when {@link LockState#advance} next has a change to apply, in the store's microseconds; 0 for never. */
    public final long nextChange() {
        long end = holders.firstEnd();
        long valueEnd = attached == null ? 0 : attached.until();
        if (end == 0 || valueEnd == 0) {
            return Math.max(end, valueEnd);
        }
        return Math.min(end, valueEnd);
    }
}
