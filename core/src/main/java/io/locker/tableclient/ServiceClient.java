package io.locker.tableclient;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.failure.BackendBugException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.ClaimStatus;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.Failed;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.Response;
import io.locker.service.ServiceMessage.SessionEvent;
import io.locker.service.ServiceMessage.SessionResumed;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.statemachine.Reply.Refusal;
import io.locker.tableclient.PendingRequests.PendingRequest;
import io.locker.tableclient.ServiceOutbox.AwaitedRequest;
import io.locker.tableclient.ServiceOutbox.CallSubject;
import io.locker.tableclient.ServiceOutbox.ClaimRequest;
import io.locker.tableclient.ServiceOutbox.PendingBreak;
import io.locker.tableclient.ServiceOutbox.SessionResumption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of a lock service, as a state machine without threads, clocks or I/O.
 *
 * <p>Its inputs are operations, requests and the messages of the service. Its outputs are calls, updates and responses.
 * Four rules make it safe:
 *
 * <ol>
 *   <li>Only the service's messages are authoritative, and the service responds only with results that are durable.
 *   <li>Requests that are unanswered when a connection ends are resent on the next one, with the same numbers, and the
 *       service executes each only once.
 *   <li>On a new connection, the client first resumes each live session, and compares the reported status of its claims
 *       with its own state. The service reports later changes on that connection.
 *   <li>The client closes a connection that stays silent for too long while a response is due.
 * </ol>
 *
 * <p>Times are nanoseconds of one monotonic clock. Not safe for use by several threads.
 */
public final class ServiceClient {
    /** The minimum time for which a connection may be silent before the client closes it, however short the leases. */
    private static final long MIN_SILENCE = 500_000_000L;

    private static final long NEVER = Long.MAX_VALUE / 4;

    /** The response to the request that the ticket identifies. Callers must ignore its call id. */
    public record AnsweredQuestion(long ticket, Response word) {}

    private final ParticipantSettings settings;
    private final long requestTimeout;
    private final PendingRequests requests = new PendingRequests();
    private final ServiceOutbox outbox = new ServiceOutbox(requests);
    private final ServiceClaimStatusSource statusSource = new ServiceClaimStatusSource();
    private final List<ClaimUpdate> updates = new ArrayList<>();
    private final List<AnsweredQuestion> answers = new ArrayList<>();
    private final TableClaims claims;
    /** The lease of each session that this client believes to be open. */
    private final Map<String, Long> liveSessions = new LinkedHashMap<>();

    private final Set<String> endedSessions = new TreeSet<>();
    private final ServiceConnectionState connection;

    /** Creates a client that has no connection yet. */
    public ServiceClient(ParticipantSettings settings, long requestTimeout, long now) {
        this.settings = settings;
        this.requestTimeout = requestTimeout;
        connection = new ServiceConnectionState(requestTimeout, outbox::hasHeartbeat, now);
        claims = new TableClaims(settings, requests, updates);
        claims.switchSource(statusSource, Set.of(), now);
    }

    /** Submits an operation. */
    public void want(LockName name, LockOperation operation, long now) {
        if (operation instanceof LockOperation.BreakHolds breaking) {
            outbox.breakHolds(name, breaking);
        } else {
            claims.want(name, operation, now);
        }
    }

    /**
     * Submits a request to open, renew or close a session, and returns its ticket. The response is
     * {@link CommandExecuted} or {@link Failed}; convert it with {@link ServiceMessageTranslator#seen}.
     */
    public long ask(BackendRequest request) {
        if (request instanceof BackendRequest.CloseSession close) {
            forget(close.session());
        }
        AwaitedRequest awaited =
                outbox.ask(id -> new ServiceCall.ExecuteCommand(id, SessionCommandTranslator.command(request)));
        awaited.opens = request instanceof BackendRequest.OpenSession open ? open.session() : null;
        awaited.isHeartbeat = request instanceof BackendRequest.Heartbeat;
        return awaited.ticket;
    }

    /** Asks to inspect a lock, and returns the ticket. The response is {@link LockInspected} or {@link Failed}. */
    public long look(LockName name) {
        return outbox.ask(id -> new ServiceCall.InspectLock(id, name)).ticket;
    }

    /**
     * Asks to list the names in use, as {@link ServiceCall.ListNames} does, and returns the ticket. The response is
     * {@link ServiceMessage.NamesListed} or {@link Failed}.
     */
    public long list(String prefix, String after, int limit) {
        return outbox.ask(id -> new ServiceCall.ListNames(id, prefix, after, limit)).ticket;
    }

    /** Abandons a request whose response is no longer awaited, and returns whether it may still have been executed. */
    public boolean abandon(long ticket) {
        AwaitedRequest awaited = outbox.take(ticket);
        return awaited == null || awaited.maybeDone;
    }

    /** Ends all claims of a session that has ended, with the exception that {@code why} supplies for each lock. */
    public void sessionEnded(String session, Function<LockName, LockException> why) {
        forget(session);
        claims.sessionEnded(session, why);
    }

    private void forget(String session) {
        liveSessions.remove(session);
        outbox.sessionEnded(session);
    }

    /** Requests a connection ahead of the first call. */
    public void join() {
        connection.want();
    }

    /** Returns whether a connection is open, so that calls can be sent. */
    public boolean isConnected() {
        return connection.isOpen();
    }

    private boolean needsConnection() {
        return connection.isWanted() || outbox.hasAny() || !claims.isEmpty();
    }

    /** Returns whether to open a connection now; the caller then calls {@link #connected} or {@link #ended}. */
    public boolean connects(long now) {
        return needsConnection() && connection.begin(now);
    }

    /**
     * Releases the connection until the next call needs one. The caller must have no open session. Returns false, and
     * changes nothing, if a connection is needed or being opened.
     */
    public boolean suspendIfIdle() {
        if (needsConnection() || !connection.release()) {
            return false;
        }
        outbox.connectionEnded();
        return true;
    }

    /** Records that a connection has opened. */
    public void connected(long now) {
        connection.opened(now);
        outbox.resume(liveSessions.keySet());
    }

    /** Records that the connection has ended, or could not be opened. */
    public void ended(LockException why, long now) {
        if (connection.isOpen() && !outbox.isResuming()) {
            claims.raiseFloors();
        }
        int failures = connection.ended(now);
        outbox.connectionEnded();
        if (failures >= settings.pace().maxFailures() || BackendBugException.isCauseOf(why)) {
            for (PendingRequest pending : requests.all()) {
                claims.giveUp(pending, TableClaims.told(pending.maybeDone, why));
            }
            failAwaitedRequests(why);
        }
    }

    private void failAwaitedRequests(LockException why) {
        for (AwaitedRequest awaited : outbox.takeAwaitedRequests()) {
            answers.add(new AnsweredQuestion(awaited.ticket, new Failed(0, TableClaims.told(awaited.maybeDone, why))));
        }
        for (PendingBreak breaking : outbox.takeBreaks()) {
            updates.add(new ClaimUpdate.Failed(breaking.operation.id(), TableClaims.told(breaking.token != 0, why)));
        }
    }

    /** Returns the calls to send now, in order; none if there is no connection. */
    public List<ServiceCall> calls(long now) {
        return connection.maySend(now) ? outbox.next(now) : List.of();
    }

    /** Returns whether the connection has been silent for too long, and must be closed. */
    public boolean isSilent(long now) {
        Long dead = deadAt();
        return dead != null && now - dead >= 0;
    }

    /** Returns whether a call that was sent at or before the given time is still unanswered. */
    public boolean isUnansweredSince(long time) {
        Long oldest = outbox.oldest();
        return oldest != null && time - oldest >= 0;
    }

    private @Nullable Long deadAt() {
        long shortest =
                liveSessions.values().stream().mapToLong(lease -> lease).min().orElse(requestTimeout);
        return connection.deadAt(outbox.oldest(), Math.max(MIN_SILENCE, shortest / 4));
    }

    /** Handles the messages received on the current connection. */
    public void onMessages(List<ServiceMessage> messages, long now) {
        connection.heard(now);
        for (ServiceMessage word : messages) {
            switch (word) {
                case SessionEvent happened -> happened(happened.event(), happened.lock(), now);
                case ServiceMessage.ReleaseAccepted accepted ->
                    claims.releaseAccepted(outbox.unanswered(accepted.id()), now);
                case Response answer -> {
                    CallSubject subject = outbox.answered(answer.id());
                    if (subject != null) {
                        answered(subject, answer, now);
                    }
                }
            }
        }
    }

    private void happened(Event event, @Nullable LockDetails lock, long now) {
        switch (event) {
            case Event.SessionEnded _ -> sessionIsOver(event.session());
            case Event.ClaimEvent ofClaim -> {
                TableClaim claim = claims.at(ofClaim.claim());
                if (claim != null && claim.name().equals(ofClaim.lock())) {
                    claim.told(lock, now);
                }
                claims.onEvent(ofClaim, now);
            }
        }
    }

    private void sessionIsOver(String session) {
        if (liveSessions.containsKey(session)) {
            forget(session);
            endedSessions.add(session);
        }
    }

    private void answered(CallSubject subject, Response answer, long now) {
        if (answer instanceof Failed failed) {
            failed(subject, failed.why(), now);
            return;
        }
        if (!(subject instanceof SessionResumption)) {
            connection.answered();
        }
        switch (subject) {
            case SessionResumption(String session) -> resumed(session, answer, now);
            case ClaimRequest(PendingRequest pending) -> replied(pending, answer, now);
            case AwaitedRequest awaited -> {
                if (outbox.take(awaited.ticket) != null) {
                    opened(awaited, answer);
                    answers.add(new AnsweredQuestion(awaited.ticket, answer));
                }
            }
            case PendingBreak breaking -> looked(breaking, answer);
        }
    }

    private void opened(AwaitedRequest awaited, Response answer) {
        NewSession session = awaited.opens;
        if (session != null && answer instanceof CommandExecuted replied && replied.reply() instanceof Reply.Done) {
            liveSessions.put(session.id(), session.timeToLive().toNanos());
        }
    }

    private void replied(PendingRequest pending, Response answer, long now) {
        if (!(answer instanceof CommandExecuted replied) || !requests.isOpen(pending)) {
            return;
        }
        requests.drop(pending);
        TableClaim claim = claims.at(pending.at);
        if (claim != null) {
            claim.told(replied.lock(), now);
        }
        claims.finish(pending, replied.reply(), now);
        if (replied.reply() instanceof Reply.Refused refused && refused.reason() == Refusal.SESSION_ENDED) {
            sessionIsOver(pending.at.session());
        }
    }

    private void looked(PendingBreak breaking, Response answer) {
        if (answer instanceof LockInspected looked && breaking.token == 0) {
            breaking.token = SessionCommandTranslator.token(ServiceMessageTranslator.lock(breaking.name, looked));
            if (breaking.token != 0) {
                outbox.again(breaking);
                return;
            }
        }
        if (!outbox.isDone(breaking)) {
            outbox.done(breaking);
            updates.add(breaking.operation.done(
                    answer instanceof CommandExecuted replied && replied.reply() instanceof Reply.Done));
        }
    }

    private void resumed(String session, Response answer, long now) {
        if (!(answer instanceof SessionResumed resumed) || !liveSessions.containsKey(session)) {
            return;
        }
        if (!resumed.alive()) {
            sessionIsOver(session);
            return;
        }
        for (ClaimStatus standing : resumed.standings()) {
            TableClaim claim = claims.at(standing.claim());
            if (claim != null && claim.name().equals(standing.lock())) {
                claim.told(standing.surroundings(), now);
            }
        }
        statusSource.begin(resumed.standings());
        claims.switchSource(statusSource, Set.of(session), now);
        statusSource.end();
    }

    private void failed(CallSubject subject, LockException why, long now) {
        boolean mayPass = !Refusals.isLasting(why);
        switch (subject) {
            case AwaitedRequest awaited -> {
                if (outbox.take(awaited.ticket) != null) {
                    answers.add(new AnsweredQuestion(awaited.ticket, new Failed(0, why)));
                }
            }
            case PendingBreak breaking
            when !outbox.isDone(breaking) -> {
                outbox.done(breaking);
                updates.add(new ClaimUpdate.Failed(breaking.operation.id(), why));
            }
            case ClaimRequest(PendingRequest pending)
            when requests.isOpen(pending) -> failed(pending, why, mayPass, now);
            case SessionResumption(String session)
            when liveSessions.containsKey(session) -> {
                if (mayPass) {
                    outbox.again(subject);
                    connection.pause(1, now);
                } else {
                    sessionIsOver(session);
                }
            }
            case PendingBreak _, ClaimRequest _, SessionResumption _ -> {}
        }
    }

    private void failed(PendingRequest pending, LockException why, boolean mayPass, long now) {
        pending.failures++;
        if (pending.sent == 1 && why.effect() == LockException.Effect.NOTHING_CHANGED) {
            pending.maybeDone = false;
        }
        requests.again(pending);
        if (!mayPass) {
            claims.refuse(pending, why);
        } else if (pending.failures >= settings.pace().maxFailures()) {
            claims.giveUp(pending, why);
        }
        if (mayPass || requests.isOpen(pending)) {
            connection.pause(pending.failures, now);
        }
    }

    /** Removes and returns the pending updates of operations and holds, in order. */
    public List<ClaimUpdate> updates() {
        List<ClaimUpdate> told = List.copyOf(updates);
        updates.clear();
        return told;
    }

    /** Removes and returns the pending responses, in order. */
    public List<AnsweredQuestion> answers() {
        List<AnsweredQuestion> given = List.copyOf(answers);
        answers.clear();
        return given;
    }

    /** Returns the sessions that the service has reported as ended since the last call. */
    public Set<String> endedSessions() {
        Set<String> ended = new TreeSet<>(endedSessions);
        endedSessions.clear();
        return ended;
    }

    /**
     * Returns when the caller must next open a connection, close it or send calls, if nothing else happens; far in the
     * future if there is nothing to do.
     */
    public long due(long now) {
        if (connection.isMissing()) {
            return needsConnection() ? connection.notBefore() : now + NEVER;
        }
        long due = Objects.requireNonNullElse(deadAt(), now + NEVER);
        boolean sends = connection.isOpen() && outbox.hasUnsent() && connection.notBefore() - due < 0;
        return sends ? connection.notBefore() : due;
    }

    /**
     * Returns, in order, the waiting claims that carry work, except those whose results are already being sent. If the
     * service has truncated the list, these are only the first ones.
     */
    public List<Claim> waitingWork(LockName name, LockInspected looked) {
        return requests.unsettledWork(ServiceMessageTranslator.lock(name, looked));
    }

    /**
     * Returns the number of claims ahead of a claim of this client, as last reported by the service.
     *
     * @param claim the claim as its owner knows it
     * @param looked the current state of the lock; null if it is unknown
     * @return the number; 0 if the claim is not waiting
     */
    public int position(ClaimId claim, @Nullable LockInspected looked) {
        if (looked != null) {
            claims.sees(claim, looked);
        }
        return claims.position(claim);
    }

    /** Returns and clears the latest warning about decreased tokens; null if there is none. */
    public @Nullable String takeWarning() {
        return claims.tokens().takeWarning();
    }
}
