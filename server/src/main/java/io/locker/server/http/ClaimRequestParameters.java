package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import java.time.Duration;

/**
 * What a request wants of a claim.
 *
 * @param name the lock
 * @param session the session of the claim
 * @param id the claim
 * @param maxWait how long to wait before it is answered
 * @param kind what kind of request it is
 */
record ClaimRequestParameters(LockName name, HttpSessionId session, ClaimId id, Duration maxWait, Kind kind) {
    private static final Duration RECALL = Duration.ofMillis(ClaimOrigin.RECALL_MILLIS);

    /** Kinds of requests. */
    enum Kind {
        /** Have it now or not at all. */
        TRY,
        /** Have it in time or not at all. */
        WAIT,
        /** Wait longer than one request may; go on waiting by the next. */
        WAIT_ON,
        /** Keep a place. */
        TICKET,
        /** See how the place is. */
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

    /** Whether the request would give up before a client could give a kept lock back. */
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

    /** Whether the claim keeps its place when the request is answered without it. */
    boolean staysInQueue() {
        return kind == Kind.WAIT_ON || kind == Kind.TICKET || kind == Kind.AWAIT;
    }

    /** Whether the claim is given up when the client goes before it is answered. */
    boolean endsWithClient() {
        return session.ofOneHold() && kind != Kind.TICKET && kind != Kind.AWAIT;
    }
}
