package io.locker.server.http.request;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.OptionalLong;

/** A valid API request. */
public sealed interface ApiRequest {

    /**
     * The identifier of a request within a session, which ensures that the request is executed only once.
     *
     * @param number the number of the request within the session, from 1
     */
    record RequestNumber(HttpSessionId session, long number) {}

    /**
     * A request to acquire a lock, or to take a ticket for it.
     *
     * @param request the request's id; its number is also the claim's
     * @param minted whether the server generated the id
     */
    record Acquire(LockName name, RequestNumber request, boolean minted, ClaimDetails how) implements ApiRequest {
        public ClaimId claim() {
            return new ClaimId(request.session().id(), request.number());
        }
    }

    /**
     * The options of an acquire request.
     *
     * @param waiting the maximum wait
     * @param ticket whether to keep the place in the queue and respond at once
     */
    record ClaimDetails(Demand demand, ClaimOrigin origin, Duration waiting, boolean ticket) {}

    /** A request for the status of a claim, which may wait at most {@code waiting} until the claim is granted. */
    record Await(LockName name, HttpSessionId session, long claim, Duration waiting) implements ApiRequest {
        public ClaimId id() {
            return new ClaimId(session.id(), claim);
        }
    }

    /** A request to renew the lease of a hold's session, and to check that the hold still exists. */
    record Renew(LockName name, HttpSessionId session, long claim) implements ApiRequest {}

    /** A request to release a hold or a ticket. */
    record Release(LockName name, RequestNumber request, long claim) implements ApiRequest {
        public ClaimId id() {
            return new ClaimId(request.session().id(), claim);
        }
    }

    /**
     * A request to break the holds of a lock.
     *
     * @param by the name of the caller
     * @param token the token of the hold to break; empty for all current holds
     */
    record Break(LockName name, String by, String reason, OptionalLong token) implements ApiRequest {}

    /** A request to show a lock: on every change if {@code again}, and otherwise once. */
    record Show(LockName name, boolean again) implements ApiRequest {}

    /** A request to list at most {@code limit} names in use that have a prefix, and follow the name {@code after}. */
    record ListLocks(String prefix, String after, int limit) implements ApiRequest {}

    /** A request to open a session. */
    record OpenSession(HttpSessionId session, String holder) implements ApiRequest {}

    /** A request to inspect, renew, close or listen to a session. */
    record SessionRequest(Route route, HttpSessionId session) implements ApiRequest {}

    /** A request about the node or its HTTP endpoint. */
    record NodeRequest(Route route) implements ApiRequest {}
}
