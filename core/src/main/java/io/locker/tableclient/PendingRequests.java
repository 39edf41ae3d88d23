package io.locker.tableclient;

import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.LockView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The requests of all sessions of this process. The client resends each request with the same number until it is
 * answered, and the table uses that number to execute it only once.
 */
final class PendingRequests {
    private final Map<String, SessionRequests> sessions = new TreeMap<>();
    /** The unsent requests in order of creation, so that a withdrawal never precedes its acquire. */
    private final TreeMap<Long, PendingRequest> toSend = new TreeMap<>();

    /** The unanswered requests, indexed by claim so that dropping those of one claim needs no search. */
    private final Map<ClaimId, List<PendingRequest>> byClaim = new HashMap<>();

    /** The unanswered requests that deliver results of merged work, indexed because every batch looks them up. */
    private final Map<Long, LockOperation.Settle> settles = new TreeMap<>();

    private long made;

    /** The unanswered requests of one session, and the last number that it has used. */
    private static final class SessionRequests {
        /** The unanswered requests, in ascending order of their numbers. */
        private final Map<Long, PendingRequest> open = new LinkedHashMap<>();

        private long last;

        long done() {
            return open.isEmpty() ? last : open.keySet().iterator().next() - 1;
        }
    }

    /** A request that has not been answered yet. */
    static final class PendingRequest {
        final LockOperation operation;
        /** The id under which the table knows the claim. */
        final ClaimId at;
        /** Whether the request has been sent, and so may have been executed. */
        boolean maybeDone;
        /**
         * Whether this is a release that the service has accepted but not yet answered. Its owner has been notified.
         */
        boolean accepted;
        /** How often the request has been sent. */
        int sent;
        /** When the request was first sent; valid only if it has been. */
        long firstSentAt;
        /** How often the service has reported that the request failed. */
        int failures;

        private final long order;
        private final long number;
        private final Function<RequestId, Command> command;

        private PendingRequest(
                LockOperation operation, ClaimId at, long order, long number, Function<RequestId, Command> command) {
            this.order = order;
            this.operation = operation;
            this.at = at;
            this.number = number;
            this.command = command;
        }
    }

    PendingRequest send(LockOperation operation, ClaimId at, Function<RequestId, Command> command) {
        SessionRequests numbers = sessions.computeIfAbsent(at.session(), absent -> new SessionRequests());
        numbers.last++;
        made++;
        PendingRequest pending = new PendingRequest(operation, at, made, numbers.last, command);
        numbers.open.put(pending.number, pending);
        byClaim.computeIfAbsent(at, absent -> new ArrayList<>(1)).add(pending);
        if (operation instanceof LockOperation.Settle settle) {
            settles.put(pending.order, settle);
        }
        toSend.put(pending.order, pending);
        return pending;
    }

    /** Withdraws a claim on behalf of an owner. */
    void withdraw(ClaimId owner, ClaimId at) {
        send(new LockOperation.Withdraw(owner), at, request -> new Command.Withdraw(request, at));
    }

    boolean hasUnsent() {
        return !toSend.isEmpty();
    }

    /** Returns the next request to send, and counts it as sent; null if there is none. */
    @Nullable
    PendingRequest take(long now) {
        Map.Entry<Long, PendingRequest> first = toSend.pollFirstEntry();
        if (first == null) {
            return null;
        }
        PendingRequest pending = first.getValue();
        if (pending.sent == 0) {
            pending.firstSentAt = now;
        }
        pending.maybeDone = true;
        pending.sent++;
        return pending;
    }

    Command command(PendingRequest pending) {
        String session = pending.at.session();
        SessionRequests numbers = sessions.get(session);
        long done = numbers == null ? 0 : numbers.done();
        return pending.command.apply(new RequestId(session, pending.number, Math.min(done, pending.number - 1)));
    }

    /** Queues a request again after a failure or an unknown outcome, unless it has been answered meanwhile. */
    void again(PendingRequest pending) {
        if (isOpen(pending)) {
            toSend.put(pending.order, pending);
        }
    }

    /** Removes and returns an answered request; null if it is no longer pending. */
    @Nullable
    PendingRequest answered(RequestId request) {
        SessionRequests numbers = sessions.get(request.session());
        PendingRequest pending = numbers == null ? null : numbers.open.remove(request.number());
        if (pending != null) {
            unlist(pending);
        }
        return pending;
    }

    /** Returns whether the request is still pending: it has been neither answered nor dropped. */
    boolean isOpen(PendingRequest pending) {
        SessionRequests numbers = sessions.get(pending.at.session());
        return numbers != null && numbers.open.get(pending.number) == pending;
    }

    /** Drops a request, so that it is not sent again and its reply is ignored. */
    void drop(PendingRequest pending) {
        SessionRequests numbers = sessions.get(pending.at.session());
        if (numbers != null && isOpen(pending)) {
            numbers.open.remove(pending.number);
        }
        unlist(pending);
    }

    /** Drops all requests of a claim. */
    void dropAll(ClaimId at) {
        List.copyOf(byClaim.getOrDefault(at, List.of())).forEach(this::drop);
    }

    private void unlist(PendingRequest pending) {
        toSend.remove(pending.order);
        settles.remove(pending.order);
        List<PendingRequest> ofClaim = byClaim.get(pending.at);
        if (ofClaim != null && ofClaim.remove(pending) && ofClaim.isEmpty()) {
            byClaim.remove(pending.at);
        }
    }

    /** Returns the waiting claims that carry merged work, except those whose results are being sent. */
    List<Claim> unsettledWork(LockView lock) {
        Set<ClaimId> settled = new TreeSet<>();
        settles.values().forEach(settle -> settled.addAll(settle.results().keySet()));
        return lock.waitingWork().stream()
                .filter(claim -> !settled.contains(claim.id()))
                .toList();
    }

    List<PendingRequest> all() {
        List<PendingRequest> all = new ArrayList<>();
        sessions.values().forEach(numbers -> all.addAll(numbers.open.values()));
        return all;
    }

    /** Drops all requests of a session that has ended, and returns them. */
    List<PendingRequest> end(String session) {
        SessionRequests numbers = sessions.remove(session);
        List<PendingRequest> left = numbers == null ? List.of() : List.copyOf(numbers.open.values());
        left.forEach(this::unlist);
        return left;
    }

    /** Returns the sessions that have made a request and have not ended. */
    Set<String> sessions() {
        return sessions.keySet();
    }
}
