package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.engine.ServerEngine;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.ApiRequest.RequestNumber;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Json;
import io.locker.server.http.request.Response;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage.ClaimStatus;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.SessionResumed;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Grant;
import io.locker.statemachine.Reply;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Handles the HTTP requests for claims. The engine executes each numbered request of a session once. An HTTP request
 * uses two such numbers: one for the command, and one for undoing it.
 *
 * <p>An acquire without a session gets one that is derived from its {@code requestId}, so a repeat is the same claim.
 * The release retires the claim's number, so a late copy is refused. After that, a copy is only delayed, because
 * programs may use a {@code requestId} again.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class ClaimController {
    /** The number of a session's recent requests for which the engine remembers its replies. */
    private static final long WINDOW = 5_000;

    /** The maximum number of sessions that are kept briefly after their hold was released. */
    private static final int MOST_REMEMBERED = 10_000;

    private final HttpLimits.Serving limits;
    private final TimeSource time;
    private final ServerEngine engine;
    private final AtomicInteger remembered = new AtomicInteger();
    private final RecentRequestIds recent = new RecentRequestIds();

    ClaimController(HttpLimits.Serving limits, TimeSource time, ServerEngine engine) {
        this.limits = limits;
        this.time = time;
        this.engine = engine;
    }

    long now() {
        return time.nanos();
    }

    CompletableFuture<Boolean> isKept(LockName name) {
        return engine.isKept(name);
    }

    void acquire(Exchange exchange, EngineConnection connection, ApiRequest.Acquire wanted) {
        new PendingClaimRequest(exchange, connection, this, ClaimRequestParameters.of(wanted, limits.longestWait()))
                .acquire(wanted);
    }

    /** Returns whether an acquire may be an abandoned copy, because its hold was released recently. */
    boolean mayBeLateCopy(HttpSessionId session) {
        return recent.wasReleased(session);
    }

    void await(Exchange exchange, EngineConnection connection, ApiRequest.Await wanted) {
        new PendingClaimRequest(exchange, connection, this, ClaimRequestParameters.of(wanted, limits.longestWait()))
                .await();
    }

    static Command acquire(ApiRequest.Acquire wanted, boolean mayWait) {
        Claim claim =
                Claim.of(wanted.claim(), wanted.how().demand(), wanted.how().origin());
        return new Command.Acquire(request(wanted.request()), wanted.name(), claim, mayWait);
    }

    private static RequestId request(RequestNumber request) {
        long number = 2 * request.number();
        long done = request.session().ofOneHold() ? number - 1 : Math.max(0, number - 2 * WINDOW);
        return new RequestId(request.session().id(), number, request.number() == 1 ? 0 : done);
    }

    /** Returns the command that withdraws a claim that was never reported to the client. */
    static Command undoing(ClaimRequestParameters operation) {
        ClaimId claim = operation.id();
        return operation.session().ofOneHold()
                ? new Command.CloseSession(claim.session())
                : new Command.Withdraw(new RequestId(claim.session(), 2 * claim.number() + 1, 0), claim);
    }

    /** Returns the state of a claim, as a reply. */
    static Reply standing(SessionResumed resumed, LockName name, ClaimId claim) {
        for (ClaimStatus standing : resumed.standings()) {
            if (standing.claim().equals(claim) && standing.lock().equals(name)) {
                return standing.reply();
            }
        }
        return Reply.UNKNOWN;
    }

    void renew(Exchange exchange, EngineConnection connection, ApiRequest.Renew wanted) {
        await(
                exchange,
                connection,
                new ApiRequest.Await(wanted.name(), wanted.session(), wanted.claim(), Duration.ZERO));
    }

    void release(Exchange exchange, EngineConnection connection, ApiRequest.Release wanted) {
        HttpSessionId session = wanted.request().session();
        exchange.markRepeatable();
        if (session.ofOneHold()) {
            recent.released(session);
        }
        Command command = new Command.Withdraw(request(wanted.request()), wanted.id());
        connection.reply(exchange.loop(), command).whenComplete(exchange.then(reply -> {
            if (!(reply instanceof Reply.Withdrawn)) {
                exchange.fail(ProblemMapper.of(wanted.name(), wanted.id(), reply));
                return;
            }
            exchange.answer(Response.json(
                    200,
                    claim(wanted.name(), wanted.id()).put("state", "released").done()));
            if (session.ofOneHold()) {
                forgetLater(connection, exchange, session);
            }
        }));
    }

    /** Closes the session of a released hold, after the grace period in which the client may repeat the release. */
    private void forgetLater(EngineConnection connection, Exchange exchange, HttpSessionId session) {
        if (remembered.incrementAndGet() > MOST_REMEMBERED) {
            remembered.decrementAndGet();
            close(connection, exchange.loop(), session);
            return;
        }
        exchange.later(limits.grace(), () -> {
            remembered.decrementAndGet();
            close(connection, exchange.loop(), session);
        });
    }

    /** Closes a session with all its claims. If the command is lost, the session expires instead. */
    void close(EngineConnection connection, EventExecutor loop, HttpSessionId session) {
        connection.reply(loop, new Command.CloseSession(session.id())).exceptionally(failure -> Reply.UNKNOWN);
    }

    void tellBusy(Exchange exchange, EngineConnection connection, ClaimRequestParameters operation) {
        inspectLock(connection, exchange.loop(), operation.name())
                .whenComplete(
                        exchange.then(inspected -> exchange.fail(ProblemMapper.busy(operation.name(), inspected))));
    }

    static CompletableFuture<LockInspected> inspectLock(
            EngineConnection connection, EventExecutor loop, LockName name) {
        return connection
                .ask(loop, id -> new ServiceCall.InspectLock(id, name), false)
                .thenApply(LockInspected.class::cast);
    }

    Response held(ClaimRequestParameters operation, Grant grant, Duration left) {
        return Response.json(
                200,
                claim(operation.name(), operation.id())
                        .put("state", "held")
                        .put("mode", LockJson.mode(grant.claim().demand()))
                        .put("permits", grant.claim().demand().permits())
                        .put("token", ProblemMapper.text(grant.token()))
                        .put("expiresInMillis", Math.max(0, left.toMillis()))
                        .done());
    }

    Response waiting(ClaimRequestParameters operation, Reply.Queued place, Duration left) {
        return Response.json(
                operation.kind() == ClaimRequestParameters.Kind.AWAIT ? 200 : 202,
                claim(operation.name(), operation.id())
                        .put("state", "waiting")
                        .put("number", ProblemMapper.text(place.number()))
                        .put("position", place.position() + 1)
                        .put("expiresInMillis", Math.max(0, left.toMillis()))
                        .done());
    }

    private static Json.Fields claim(LockName name, ClaimId claim) {
        return new Json.Fields()
                .put("name", name.value())
                .put("session", claim.session())
                .put("claim", ProblemMapper.text(claim.number()));
    }
}
