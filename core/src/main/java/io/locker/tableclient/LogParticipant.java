package io.locker.tableclient;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.BackendBugException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.DivergedException;
import io.locker.replica.LogEntry;
import io.locker.replica.LogEntryCodec;
import io.locker.replica.ParticipantSettings;
import io.locker.replica.Replica.AppliedEntry;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.Reply;
import io.locker.statemachine.UnreadableDataException;
import io.locker.tableclient.LogOutbox.SentEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One participant of a log, as a state machine without threads, clocks or I/O.
 *
 * <p>Its inputs are operations, session requests, log entries and the outcomes of appends. Its outputs are entries to
 * append, tasks, updates and responses. Five rules make it safe:
 *
 * <ol>
 *   <li>Only entries read from the log take effect. A successful append changes nothing until its entry is applied.
 *   <li>A request keeps its number when it is sent again, and the table executes it only once.
 *   <li>An entry that expires a session states its heartbeat count, and has no effect after another heartbeat. A
 *       participant appends it only after the session has been silent for a whole lease, on its own monotonic clock.
 *   <li>A participant that resubscribes checks the last entry that it applied. If the log has a different entry there,
 *       the participant restarts from the newest snapshot, and compares its claims with the table.
 *   <li>A participant stops if it cannot read an entry, or if its table's hash differs from another participant's. Once
 *       its sessions have ended, it may join again like a new client.
 * </ol>
 *
 * <p>Times are nanoseconds of one monotonic clock. Not safe for use by several threads.
 *
 * <p>Even to read a lock's state, a client appends an entry. Only when that entry comes back does the client know that
 * it has caught up with the log.
 *
 * <p>The log's timestamps measure {@code holdAtLeast} and the expiry of attached values. No lease depends on these
 * timestamps, because the clock of a new leader among the brokers may be ahead.
 *
 * @see <a href="https://doi.org/10.1145/98163.98167">Schneider, Implementing fault-tolerant services using the state
 *     machine approach, 1990</a>
 */
public final class LogParticipant {
    /** The state of a participant. */
    public enum Phase {
        /** No request has been submitted yet. */
        NEW,
        /** The participant is loading the newest snapshot. */
        JOINING,
        /** The participant is applying the existing entries, until it reads one that it has appended itself. */
        CATCHING_UP,
        /** The participant is serving requests. */
        SERVING,
        /** The participant has stopped. */
        STOPPED
    }

    /** The response to the request that the ticket identifies. */
    public record Answer(long ticket, BackendResponse seen) {}

    /**
     * How far a participant has caught up with the log: the index of the last applied entry, and the index that it must
     * reach, which is 0 if it is not known.
     */
    public record Progress(Phase phase, long applied, long target) {}

    private final ParticipantSettings settings;
    private final PendingRequests requests = new PendingRequests();
    private final List<ClaimUpdate> updates = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private final TableClaims claims;
    private final LogOutbox outbox;
    private final ExpiryAndSnapshotScheduler scheduler;

    private final ReplicaSync sync;
    private final ObservedSessions observed = new ObservedSessions();

    /**
     * The sessions whose request numbers were discarded when this participant stopped. It cannot restart until they
     * have ended.
     */
    private final Set<String> stoppedSessions = new TreeSet<>();

    private long ownEntryAt;
    private Consumer<Event.Broken> breaks = broken -> {};

    /** Creates a participant that has not read the log yet. */
    public LogParticipant(ParticipantSettings settings, long now) {
        this.settings = settings;
        ownEntryAt = now;
        sync = new ReplicaSync(settings, now);
        claims = new TableClaims(settings, requests, updates);
        outbox = new LogOutbox(settings, requests, now);
        scheduler = new ExpiryAndSnapshotScheduler(settings, sync.replica(), now);
    }

    /** Submits an operation. */
    public void want(LockName name, LockOperation operation, long now) {
        sync.begin();
        if (sync.stopped() != null) {
            updates.add(new ClaimUpdate.Failed(operation.id(), unavailable()));
        } else if (operation instanceof LockOperation.BreakHolds breaking) {
            outbox.breakHolds(name, breaking);
        } else {
            claims.want(name, operation, now);
        }
    }

    /** Submits a request to open, renew or close a session, and returns its ticket. */
    public long ask(BackendRequest request) {
        sync.begin();
        switch (request) {
            case BackendRequest.OpenSession open ->
                scheduler.opened(open.session().id());
            case BackendRequest.CloseSession close -> scheduler.closed(close.session());
            case BackendRequest.Read _,
                    BackendRequest.Post _,
                    BackendRequest.Write _,
                    BackendRequest.FindDeadSessions _,
                    BackendRequest.Heartbeat _ -> {}
        }
        if (sync.stopped() != null && request instanceof BackendRequest.Heartbeat) {
            long ticket = outbox.read();
            outbox.abandon(ticket);
            answer(ticket, new BackendResponse.Alive(false));
            return ticket;
        }
        return answerStopped(outbox.ask(SessionCommandTranslator.command(request)));
    }

    /** Requests that the table catch up with all entries appended before this call, and returns the ticket. */
    public long read() {
        sync.begin();
        return answerStopped(outbox.read());
    }

    private long answerStopped(long ticket) {
        if (sync.stopped() != null) {
            outbox.failAwaitedRequests(unavailable(), this::answer);
        }
        return ticket;
    }

    /**
     * Stops following the log. The next request makes this participant subscribe again, as it does after a lost
     * connection. The caller must have no open session. Returns false, and changes nothing, if I/O is in progress or
     * due.
     */
    public boolean suspendIfIdle(long now) {
        if (sync.hasTask() || outbox.isAppending() || outbox.hasWork()) {
            return false;
        }
        sync.unfollowed(now);
        sync.suspend();
        return true;
    }

    /** Lets a stopped participant try again, because an operator may have replaced the log. */
    public void restartIfStopped(long now) {
        if (stoppedSessions.isEmpty()) {
            sync.restart(now);
        }
    }

    /** Returns the exception of a stopped participant. It is permanent, because an operator must intervene. */
    private BackendUnavailableException unavailable() {
        return BackendUnavailableException.lasting(String.valueOf(sync.stopped()), null);
    }

    /** Abandons a request whose response is no longer awaited, and returns whether it may still have been executed. */
    public boolean abandon(long ticket) {
        return outbox.abandon(ticket);
    }

    /** Ends all claims of a session that has ended. */
    public void sessionEnded(String session, Function<LockName, LockException> why) {
        claims.sessionEnded(session, why);
        scheduler.closed(session);
        stoppedSessions.remove(session);
    }

    /** Returns the next entry to append; null if an append is in flight or there is nothing to append. */
    public @Nullable String nextAppend(long now) {
        if (!outbox.isFree(now)) {
            return null;
        }
        if (sync.needsBarrier(now)) {
            SentEntry sent = outbox.barrier();
            sync.barrier(sent.number());
            return LogEntryCodec.encode(sent.entry());
        }
        if (sync.phase() != Phase.SERVING || outbox.isFlooded()) {
            return null;
        }
        if (!outbox.hasWork() && (sync.isSuspended() || !scheduler.isDue(now))) {
            return null;
        }
        boolean due = scheduler.isDue(now);
        List<Command> commands = new ArrayList<>(claims.tokens().repair(table()));
        commands.addAll(due ? scheduler.commands(now) : List.of());
        boolean mark = due && scheduler.marks(now);
        SentEntry sent = outbox.fill(commands, mark, scheduler.digest(), this::brokenToken, now);
        return sent == null ? null : LogEntryCodec.encode(sent.entry());
    }

    /** Returns the token of the lock's current holder; 0 if there is none. */
    private long brokenToken(LockName name) {
        return table().lock(name).map(SessionCommandTranslator::token).orElse(0L);
    }

    /** Records that the entry was appended. */
    public void appended(long index, long now) {
        SentEntry sent = outbox.appended(index);
        boolean shorter = sync.appended(sent.number(), index, now);
        boolean lost = sync.replica().index() >= index && lost(sync.replica().index());
        if (shorter || (lost && sync.phase() == Phase.SERVING)) {
            beginAgain(now); // the log has fewer entries than were applied here
        }
    }

    /** Records that the append failed, or that its outcome is unknown. */
    public void appendFailed(LockException why, long now) {
        SentEntry sent = outbox.failed(why, now, this::answer);
        sent.entry().digest().ifPresent(scheduler::resendDigest);
        sync.barrierLost(sent.number());
        if (outbox.failures() >= settings.pace().maxFailures() || BackendBugException.isCauseOf(why)) {
            giveUp(why);
        }
    }

    private void giveUp(LockException why) {
        if (!Refusals.isLasting(why)) {
            claims.giveUp(why);
            return;
        }
        requests.all().forEach(pending -> claims.refuse(pending, why));
        outbox.takeBreaks().forEach(breaking -> updates.add(new ClaimUpdate.Failed(breaking.id(), why)));
        outbox.failAwaitedRequests(why, this::answer);
        sync.suspend();
    }

    /** Resends the entries that the log confirmed but never delivered, and returns whether there were any. */
    private boolean lost(long upTo) {
        OutcomeUnknownException why = new OutcomeUnknownException("The log has lost the entry.", null);
        List<SentEntry> lost = outbox.lostBefore(upTo, why, this::answer);
        for (SentEntry sent : lost) {
            sync.barrierLost(sent.number());
            sent.entry().digest().ifPresent(scheduler::resendDigest);
            sent.work().forEach(pending -> claims.giveUp(pending, why));
        }
        return !lost.isEmpty();
    }

    private void answer(long ticket, BackendResponse seen) {
        answers.add(new Answer(ticket, seen));
    }

    /**
     * Returns the next I/O task other than an append.
     *
     * @param saves whether the task may be to save a snapshot
     * @return the task; null if one is running or there is nothing to do
     */
    public @Nullable ReplicaIoRequest nextTask(boolean saves, long now) {
        return sync.nextTask(saves ? scheduler.toSave() : null, outbox.hasHeartbeat(), now);
    }

    /** Handles the result of {@link ReplicaIoRequest.LoadSnapshot}. */
    public void loaded(Optional<Snapshot> newest, long madeAt, long now) {
        if (sync.hasLostEntries(madeAt)) {
            claims.raiseFloors();
        }
        try {
            if (sync.loaded(newest, madeAt)) {
                scheduler.begin(sync.replica(), now);
            }
        } catch (UnreadableDataException | DivergedException e) {
            stop(e, now);
        }
    }

    /** Records that the delivery of entries has started. */
    public void followed() {
        sync.done();
    }

    /** Records that the snapshot was saved. */
    public void saved() {
        if (sync.done() instanceof ReplicaIoRequest.SaveSnapshot save) {
            scheduler.saved(save.snapshot());
        }
    }

    /** Records that the current task failed. */
    public void taskFailed(LockException why, long now) {
        if (sync.isSaving() && Refusals.isLasting(why)) {
            scheduler.discardSnapshot();
        }
        int failures = sync.failed(now);
        if (failures > 0) {
            outbox.failAwaitedRequests(why, this::answer);
        }
        if (failures >= settings.pace().maxFailures()) {
            giveUp(why);
        }
    }

    /** Records that the delivery of entries has ended. */
    public void unfollowed(long now) {
        sync.unfollowed(now);
    }

    /** Restarts from the newest snapshot, because this replica may differ from the others. */
    private void beginAgain(long now) {
        if (!sync.beginAgain(now)) {
            stop(
                    new DivergedException("The log's newest snapshot does not match the entry at its index. index="
                            + sync.replica().index()),
                    now);
        }
    }

    private void stop(RuntimeException why, long now) {
        String stopped = "This client has stopped following the log: " + why.getMessage();
        sync.stop(stopped, now);
        stoppedSessions.addAll(requests.sessions());
        claims.stop(stopped);
        outbox.failAwaitedRequests(unavailable(), this::answer);
    }

    /** Handles an entry of the log. */
    public void onEntry(Entry entry, long now) {
        sync.heard(now);
        switch (sync.placeOf(entry)) {
            case ANOTHER -> beginAgain(now);
            case NEXT -> {
                try {
                    AppliedEntry applied = sync.replica().apply(entry);
                    observed.applied(entry.time(), applied.events());
                    apply(applied, now);
                } catch (UnreadableDataException | DivergedException e) {
                    stop(e, now);
                }
            }
            case PASSED -> {
                // The entry was applied before, or the participant no longer follows the log.
            }
        }
    }

    private void apply(AppliedEntry applied, long now) {
        LogEntry entry = applied.entry();
        boolean wasServing = sync.phase() == Phase.SERVING;
        scheduler.seen(entry, now);
        if (entry.writer().equals(settings.writer())) {
            ownEntryAt = now;
            seenOwn(entry, applied.replies(), now);
        }
        boolean caughtUp = !wasServing && sync.phase() == Phase.SERVING;
        // A truncated log may never reach the index that it confirmed for an entry. So once the replica has caught up,
        // every confirmed entry that was not delivered counts as lost, whatever its index.
        lost(caughtUp ? Long.MAX_VALUE : sync.replica().index());
        if (caughtUp && table().grants() < claims.tokens().highest()) {
            outbox.read(); // forces an append, which carries the command that raises the token counter
        }
        if (sync.phase() == Phase.CATCHING_UP) {
            return; // the claims are compared with the table once the replica has caught up
        }
        for (Event event : applied.events()) {
            if (event instanceof Event.ClaimEvent ofClaim) {
                claims.onEvent(ofClaim, now);
            }
            if (event instanceof Event.Broken broken) {
                breaks.accept(broken);
            }
        }
        claims.tokens().observe(table().grants());
    }

    /** Sets the consumer of each break that this participant applies, whichever client had the hold. */
    public void reportBreaksTo(Consumer<Event.Broken> consumer) {
        breaks = consumer;
    }

    private void seenOwn(LogEntry entry, List<Reply> replies, long now) {
        if (sync.passes(entry.number())) {
            observed.caughtUp(table());
            claims.switchSource(new ClaimStatusSource.TableClaimStatus(table()), requests.sessions(), now);
        }
        outbox.seen(entry, replies, new LogOutbox.ReplyListener() {
            @Override
            public void requested(PendingRequests.PendingRequest pending, Reply reply) {
                claims.finish(pending, reply, now);
            }

            @Override
            public void answered(long ticket, Reply reply, boolean closes) {
                answer(ticket, SessionCommandTranslator.seen(reply, closes));
            }

            @Override
            public void broken(LockOperation.BreakHolds breaking, boolean found) {
                updates.add(breaking.done(found));
            }
        });
    }

    /** Removes and returns the pending updates of operations and holds. */
    public List<ClaimUpdate> updates() {
        List<ClaimUpdate> told = List.copyOf(updates);
        updates.clear();
        return told;
    }

    /** Removes and returns the pending responses. */
    public List<Answer> answers() {
        List<Answer> given = List.copyOf(answers);
        answers.clear();
        return given;
    }

    /** Returns when to check for work again if nothing else happens; far in the future if there is nothing to do. */
    public long due(long now) {
        long due = sync.due(scheduler.toSave(), outbox.hasHeartbeat(), now) - now;
        boolean serves =
                sync.phase() == Phase.SERVING && !outbox.isFlooded() && (!sync.isSuspended() || outbox.hasWork());
        if (!outbox.isAppending() && (serves || sync.needsBarrier(now))) {
            boolean works = !serves || outbox.hasWork();
            long ready = outbox.notBefore() - now;
            due = Math.min(due, works ? ready : Math.max(scheduler.due(now) - now, ready));
        }
        return now + due;
    }

    /** Returns this participant's live lock table, which may lag behind the log. */
    public LockTable table() {
        return sync.replica().table();
    }

    /** Returns the number of claims ahead of a claim of this process, by its owner's id; 0 if it is not waiting. */
    public int position(ClaimId claim) {
        return claims.position(claim);
    }

    /**
     * Returns the waiting claims that carry work for the holder of a lock, in queue order. Claims whose results are
     * already being sent are omitted.
     */
    public List<Claim> waitingWork(LockName name) {
        return table().lock(name).map(requests::unsettledWork).orElse(List.of());
    }

    /**
     * Returns whether a session is alive, as far as this participant knows. A session that its owner has closed counts
     * as alive.
     */
    public Liveness liveness(String session, long now) {
        return table().session(session)
                .map(open ->
                        observed.wasActive(open) && !scheduler.isSilent(open, now) ? Liveness.ALIVE : Liveness.UNKNOWN)
                .orElse(observed.hasExpired(session) ? Liveness.DEAD : Liveness.ALIVE);
    }

    public Progress progress() {
        return sync.progress();
    }

    /** Returns why this participant has stopped; null if it has not. */
    public @Nullable String stopped() {
        return sync.stopped();
    }

    /** Returns and clears the latest warning about decreased tokens; null if there is none. */
    public @Nullable String takeWarning() {
        return claims.tokens().takeWarning();
    }

    /** Returns when this participant last read one of its own entries. */
    public long ownEntryAt() {
        return ownEntryAt;
    }
}
