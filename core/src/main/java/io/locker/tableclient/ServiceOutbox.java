package io.locker.tableclient;

import io.locker.api.LockName;
import io.locker.protocol.LockOperation;
import io.locker.service.ServiceCall;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.Command;
import io.locker.tableclient.PendingRequests.PendingRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait to be sent to a service, and those that are unanswered on the current connection. When the
 * connection ends, the unanswered calls are queued again.
 */
final class ServiceOutbox {
    /** The maximum number of lock requests in flight, which bounds the memory on both sides. */
    private static final int MAX_IN_FLIGHT = 4_096;

    private final PendingRequests requests;
    private final Deque<String> resumes = new ArrayDeque<>();
    private final TreeMap<Long, AwaitedRequest> unsent = new TreeMap<>();
    private final Map<Long, AwaitedRequest> awaitedRequests = new LinkedHashMap<>();
    private final Set<PendingBreak> breaks = new LinkedHashSet<>();
    private final Deque<PendingBreak> breaksToSend = new ArrayDeque<>();
    private final Map<Long, SentCall> open = new LinkedHashMap<>();
    private long tickets;
    private long calls;

    /** The request that a call carries, kept so that the client can handle the response or resend the call. */
    sealed interface CallSubject {}

    /** A call that asks the service to send a session's events on this connection. */
    record SessionResumption(String session) implements CallSubject {}

    /** A session request, inspection or listing whose caller waits for the response. */
    static final class AwaitedRequest implements CallSubject {
        final long ticket;
        private final LongFunction<ServiceCall> call;
        /** Whether the request has been sent, and so may have been executed. */
        boolean maybeDone;

        boolean isHeartbeat;
        /** The session that the request opens, if any. */
        @Nullable
        NewSession opens;

        private AwaitedRequest(long ticket, LongFunction<ServiceCall> call) {
            this.ticket = ticket;
            this.call = call;
        }
    }

    /** A break of a lock. Without a token, the client first inspects the lock, and then breaks the hold that it saw. */
    static final class PendingBreak implements CallSubject {
        final LockName name;
        final LockOperation.BreakHolds operation;
        /** The token of the hold to break; 0 until it is known. */
        long token;

        private PendingBreak(LockName name, LockOperation.BreakHolds operation) {
            this.name = name;
            this.operation = operation;
            token = operation.token();
        }
    }

    /** A call that carries a lock request, such as an acquire or a release. */
    record ClaimRequest(PendingRequest pending) implements CallSubject {}

    /** An unanswered call, and the time at which it was sent. */
    private record SentCall(CallSubject subject, long at) {}

    ServiceOutbox(PendingRequests requests) {
        this.requests = requests;
    }

    AwaitedRequest ask(LongFunction<ServiceCall> call) {
        tickets++;
        AwaitedRequest awaited = new AwaitedRequest(tickets, call);
        awaitedRequests.put(tickets, awaited);
        unsent.put(tickets, awaited);
        return awaited;
    }

    void breakHolds(LockName name, LockOperation.BreakHolds operation) {
        PendingBreak breaking = new PendingBreak(name, operation);
        breaks.add(breaking);
        breaksToSend.add(breaking);
    }

    /** Removes and returns a request that was answered or abandoned; null if it was already removed. */
    @Nullable
    AwaitedRequest take(long ticket) {
        unsent.remove(ticket);
        return awaitedRequests.remove(ticket);
    }

    /** Removes and returns all unanswered requests whose callers wait. */
    List<AwaitedRequest> takeAwaitedRequests() {
        List<AwaitedRequest> left = List.copyOf(awaitedRequests.values());
        awaitedRequests.clear();
        unsent.clear();
        return left;
    }

    boolean isDone(PendingBreak breaking) {
        return !breaks.contains(breaking);
    }

    /** Removes a break that has succeeded or failed. */
    void done(PendingBreak breaking) {
        breaks.remove(breaking);
        breaksToSend.remove(breaking);
    }

    List<PendingBreak> takeBreaks() {
        List<PendingBreak> left = List.copyOf(breaks);
        breaks.clear();
        breaksToSend.clear();
        return left;
    }

    /** Queues a call again, unless it has been completed or abandoned. */
    void again(CallSubject subject) {
        switch (subject) {
            case SessionResumption(String session) -> resumes.add(session);
            case AwaitedRequest awaited -> {
                if (awaitedRequests.containsKey(awaited.ticket)) {
                    unsent.put(awaited.ticket, awaited);
                }
            }
            case PendingBreak breaking -> {
                if (!isDone(breaking)) {
                    breaksToSend.add(breaking);
                }
            }
            case ClaimRequest(PendingRequest pending) -> requests.again(pending);
        }
    }

    /** Queues the resumption of these sessions, ahead of all other calls on a new connection. */
    void resume(Iterable<String> sessions) {
        sessions.forEach(resumes::add);
    }

    void sessionEnded(String session) {
        resumes.remove(session);
    }

    /** Handles the end of the connection by queueing its unanswered calls again. */
    void connectionEnded() {
        List<SentCall> lost = new ArrayList<>(open.values());
        open.clear();
        resumes.clear();
        lost.stream()
                .map(SentCall::subject)
                .filter(subject -> !(subject instanceof SessionResumption))
                .forEach(this::again);
    }

    boolean hasUnsent() {
        return !resumes.isEmpty()
                || !unsent.isEmpty()
                || !breaksToSend.isEmpty()
                || (requests.hasUnsent() && open.size() < MAX_IN_FLIGHT);
    }

    boolean hasHeartbeat() {
        return !unsent.isEmpty() && unsent.values().stream().anyMatch(awaited -> awaited.isHeartbeat);
    }

    /** Returns whether a session has yet to be resumed, and so may have grants that the client does not know. */
    boolean isResuming() {
        return !resumes.isEmpty()
                || open.values().stream().anyMatch(call -> call.subject() instanceof SessionResumption);
    }

    boolean hasAny() {
        return !awaitedRequests.isEmpty() || !breaks.isEmpty() || requests.hasUnsent() || !open.isEmpty();
    }

    /** Returns when the oldest unanswered call was sent; null if there is none. */
    @Nullable
    Long oldest() {
        Iterator<SentCall> each = open.values().iterator();
        return each.hasNext() ? each.next().at() : null;
    }

    /** Returns the calls to send now, and records them as sent. */
    List<ServiceCall> next(long now) {
        List<ServiceCall> said = new ArrayList<>();
        while (!resumes.isEmpty()) {
            String session = resumes.remove();
            said.add(new ServiceCall.ResumeSession(id(new SessionResumption(session), now), session));
        }
        while (!unsent.isEmpty()) {
            AwaitedRequest awaited = unsent.pollFirstEntry().getValue();
            awaited.maybeDone = true;
            said.add(awaited.call.apply(id(awaited, now)));
        }
        while (!breaksToSend.isEmpty()) {
            said.add(call(breaksToSend.remove(), now));
        }
        PendingRequest next = open.size() < MAX_IN_FLIGHT ? requests.take(now) : null;
        while (next != null) {
            Command command = requests.command(next);
            boolean mayDefer = command instanceof Command.Release && !next.accepted;
            said.add(new ServiceCall.ExecuteCommand(id(new ClaimRequest(next), now), command, mayDefer));
            next = open.size() < MAX_IN_FLIGHT ? requests.take(now) : null;
        }
        return said;
    }

    private ServiceCall call(PendingBreak breaking, long now) {
        long id = id(breaking, now);
        return breaking.token == 0
                ? new ServiceCall.InspectLock(id, breaking.name)
                : new ServiceCall.ExecuteCommand(
                        id,
                        new Command.BreakHolds(
                                breaking.name, breaking.operation.by(), breaking.operation.reason(), breaking.token));
    }

    private long id(CallSubject subject, long now) {
        calls++;
        open.put(calls, new SentCall(subject, now));
        return calls;
    }

    /** Returns the lock request of an unanswered call; null if there is none. */
    @Nullable
    PendingRequest unanswered(long id) {
        SentCall sent = open.get(id);
        return sent != null && sent.subject() instanceof ClaimRequest request ? request.pending() : null;
    }

    /** Removes an answered call and returns its subject; null if it was not sent on this connection. */
    @Nullable
    CallSubject answered(long id) {
        SentCall sent = open.remove(id);
        return sent == null ? null : sent.subject();
    }
}
