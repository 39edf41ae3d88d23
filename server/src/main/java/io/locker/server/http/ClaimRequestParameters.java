package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import java.time.Duration;

/** The parameters of a request for a claim, which waits at most {@code maxWait} before it responds. */
record ClaimRequestParameters(LockName name, HttpSessionId session, ClaimId id, Duration maxWait, Kind kind) {
    private static final Duration RECALL = Duration.ofMillis(ClaimOrigin.RECALL_MILLIS);

    /** Kinds of requests. */
    enum Kind {
        /** Acquires the lock only if it is available now. */
        TRY,
        /** Waits for the lock, and withdraws the claim on timeout. */
        WAIT,
        /** Waits longer than one request may last; the next request continues the wait. */
        WAIT_ON,
        /** Takes a place in the queue without waiting. */
        TICKET,
        /** Checks or awaits an existing claim. */
        AWAIT
    }

    static ClaimRequestParameters of(ApiRequest.Acquire wanted, Duration longest) {
        ApiRequest.ClaimDetails how = wanted.how();
        Kind kind = how.waiting().isZero() ? Kind.TRY : how.waiting().compareTo(longest) > 0 ? Kind.WAIT_ON : Kind.WAIT;
        return new ClaimRequestParameters(
                wanted.name(),
                wanted.request().session(),
                wanted.claim(),
                least(how.waiting(), longest),
                how.ticket() ? Kind.TICKET : kind);
    }

    static ClaimRequestParameters of(ApiRequest.Await wanted, Duration longest) {
        return new ClaimRequestParameters(
                wanted.name(), wanted.session(), wanted.id(), least(wanted.waiting(), longest), Kind.AWAIT);
    }

    private static Duration least(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns whether the request would time out before another client could return a kept lock. */
    boolean isTooShortToRecall() {
        return !staysInQueue() && maxWait.compareTo(RECALL) < 0;
    }

    /** Returns this request with the time that it takes to recall a kept lock. */
    ClaimRequestParameters recalling() {
        return new ClaimRequestParameters(name, session, id, RECALL, Kind.WAIT);
    }

    boolean mayWait() {
        return kind != Kind.TRY;
    }

    /** Returns whether the claim stays queued if the response is sent before the grant. */
    boolean staysInQueue() {
        return kind == Kind.WAIT_ON || kind == Kind.TICKET || kind == Kind.AWAIT;
    }

    /** Returns whether the claim is withdrawn if the client disconnects before the response. */
    boolean endsWithClient() {
        return session.ofOneHold() && kind != Kind.TICKET && kind != Kind.AWAIT;
    }
}
