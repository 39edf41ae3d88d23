package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Grant;
import io.locker.statemachine.Reply;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that waits for a grant: it sends the claim, checks the claim's state, and waits.
 *
 * <ol>
 *   <li>A fresh grant needs no check. Any other reply may be a remembered reply to an earlier copy of the request, so
 *       it is verified against the session's state.
 *   <li>Requests for one claim wait together, and each reports the grant. Only the latest one withdraws the claim when
 *       its wait has elapsed.
 *   <li>While a request waits, the server keeps its hold's session alive, because the open connection shows that the
 *       client is waiting. After the grant, the client must do so.
 *   <li>If all clients disconnect, the claim is withdrawn only if it was never reported. Otherwise the hold stays until
 *       its lease ends. A grant is reported only after the connection has been polled once more.
 * </ol>
 *
 * <p>The last poll is needed because, after a stall, a node reads a request before the disconnection that follows it. A
 * reset after the response revokes nothing: proxies also reset connections whose response they have delivered.
 *
 * <p>A request id that is reused within 5 seconds after the release of its hold gets 409 {@code stale-request}. If it
 * is reused later, the request counts as a new acquire, but its grant may come up to a second late.
 *
 * <p>If a session sends more than 5000 requests while an acquire waits, the acquire stays in the queue when its wait
 * ends, and gets 202 instead of 409.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class PendingClaimRequest implements ClaimRequests.Request {
    /** The number of heartbeats per lease that the server sends for a waiting session. */
    private static final int HEARTBEATS_PER_LEASE = 4;

    /** How long the disconnection of a late copy, or the next request of a long wait, may take to arrive. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private final Exchange exchange;
    private final EngineConnection connection;
    private final ClaimController claims;
    private final long began;
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();
    private final boolean acquires;
    private ClaimRequestParameters operation;
    private Reply.@Nullable Queued lastPlace;
    private Duration grantDelay = Duration.ZERO;
    private boolean mayContinue;
    private long lastHeartbeat;
    /** Whether events now refer to this claim, and not to an earlier one with the same id. */
    private boolean begun;

    /** Whether this request has seen the claim before any client could have learned of its grant. */
    private boolean sawUnreported;

    private boolean hasGrant;
    private boolean over;

    PendingClaimRequest(
            Exchange exchange, EngineConnection connection, ClaimController claims, ClaimRequestParameters operation) {
        this.exchange = exchange;
        this.connection = connection;
        this.claims = claims;
        this.operation = operation;
        acquires = operation.kind() != ClaimRequestParameters.Kind.AWAIT;
        began = claims.now();
        lastHeartbeat = began;
    }

    @Override
    public EventExecutor loop() {
        return exchange.loop();
    }

    private ClaimId id() {
        return operation.id();
    }

    private LockName name() {
        return operation.name();
    }

    /** Asks for the claim. A kept lock counts as free, so even a request that does not wait queues to recall it. */
    void acquire(ApiRequest.Acquire wanted) {
        connection.claims().join(id(), this); // commands keep their order, so no withdrawal needs to be awaited
        exchange.onGone(this::gone);
        HttpSessionId session = operation.session();
        if (operation.endsWithClient() && !wanted.minted()) {
            mayContinue = operation.staysInQueue();
            if (claims.mayBeLateCopy(session)) {
                grantDelay = Collections.min(List.of(GRACE, heartbeatInterval()));
            }
        }
        if (wanted.minted()) {
            exchange.setRepeatUri(exchange.uri() + "?requestId=" + session.word());
            exchange.addDetail("requestId", session.word());
        } else {
            exchange.markRepeatable();
        }
        if (operation.isTooShortToRecall()) {
            // Check this first, because the engine would give a second attempt the same reply as the first.
            claims.isKept(name()).whenCompleteAsync(then(kept -> send(wanted, kept)), loop());
        } else {
            send(wanted, false);
        }
    }

    private void send(ApiRequest.Acquire wanted, boolean recalls) {
        if (recalls) {
            operation = operation.recalling();
        }
        HttpSessionId session = operation.session();
        List<Command> commands = new ArrayList<>();
        if (session.ofOneHold()) {
            commands.add(
                    new Command.OpenSession(session.id(), wanted.how().origin().holder(), session.leaseMicros()));
        }
        commands.add(ClaimController.acquire(wanted, operation.mayWait()));
        exchange.markSent();
        CompletableFuture<CommandExecuted> answer = connection
                .claims()
                .whileOpen(
                        id(),
                        this,
                        loop -> commands.stream()
                                .map(command -> connection.queue(loop, command))
                                .reduce((opened, asked) -> opened.thenCombine(
                                        asked, (open, replied) -> open.reply() instanceof Reply.Done ? replied : open))
                                .orElseThrow());
        if (answer != null) {
            answer.whenComplete(then(this::acquired));
        }
    }

    /** Checks the state of an existing claim. */
    void await() {
        CompletableFuture<?> withdrawal = connection.claims().join(id(), this);
        exchange.onGone(this::stop);
        withdrawal.whenCompleteAsync(then(applied -> checkSession()), loop());
    }

    private <T> BiConsumer<T, @Nullable Throwable> then(Consumer<T> next) {
        return (value, failure) -> {
            if (over) {
                return;
            }
            if (failure != null) {
                stop();
                exchange.fail(failure);
                return;
            }
            exchange.<T>then(next).accept(value, null);
        };
    }

    private void acquired(CommandExecuted replied) {
        begun = true;
        Reply reply = replied.reply();
        ServiceMessage.LockDetails lock = replied.lock();
        switch (reply) {
            case Reply.Granted granted
            when lock != null && lock.now() == granted.grant().since() -> {
                sawUnreported = true;
                granted(granted.grant());
            }
            case Reply.Granted _ -> checkSession();
            case Reply.Queued _ -> {
                if (!operation.mayWait()) {
                    operation = operation.recalling(); // an earlier copy of the request has started the recall
                }
                checkSession();
            }
            case Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> notGranted(reply);
        }
    }

    private void granted(Grant grant) {
        if (hasGrant) {
            return;
        }
        hasGrant = true;
        if (!operation.endsWithClient()) {
            held(grant);
        } else if (exchange.isGone()) {
            gone();
        } else {
            exchange.afterNextPoll(grantDelay.minusNanos(claims.now() - began), () -> {
                if (!over && !exchange.isGone()) {
                    held(grant);
                }
            });
        }
    }

    private void notGranted(Reply reply) {
        sawUnreported = !(reply instanceof Reply.Refused refused && isOver(refused));
        abandon();
        if (reply instanceof Reply.Busy) {
            claims.tellBusy(exchange, connection, operation);
        } else {
            exchange.fail(ProblemMapper.of(name(), id(), reply));
        }
    }

    /** Returns whether an earlier copy of the request was granted and its hold has been released. */
    private static boolean isOver(Reply.Refused refused) {
        return refused.reason() == Reply.Refusal.STALE;
    }

    /** Requests the session's state, and subscribes to its events. */
    private void checkSession() {
        lastHeartbeat = claims.now();
        connection.resume(loop(), id().session()).whenComplete(then(this::sessionSeen));
    }

    private void sessionSeen(ServiceMessage.SessionResumed resumed) {
        begun = true;
        Reply reply = ClaimController.standing(resumed, name(), id());
        switch (reply) {
            case Reply.Granted granted -> granted(granted.grant());
            case Reply.Queued queued -> queued(queued);
            case Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> {
                stop();
                exchange.fail(ProblemMapper.of(name(), id(), reply));
            }
        }
    }

    private void queued(Reply.Queued place) {
        lastPlace = place;
        sawUnreported = true;
        Duration left = operation.maxWait().minusNanos(claims.now() - began);
        boolean elapsed = left.isNegative() || left.isZero();
        if (exchange.isGone() && (!elapsed || operation.staysInQueue())) {
            gone();
        } else if (elapsed) {
            elapsed(place);
        } else {
            timers.add(exchange.later(left, this::checkSession));
            if (operation.session().ofOneHold()) {
                keepSessionAlive();
            }
        }
    }

    private Duration heartbeatInterval() {
        return Duration.ofMillis(operation.session().leaseMillis() / HEARTBEATS_PER_LEASE);
    }

    private void keepSessionAlive() {
        timers.add(exchange.later(heartbeatInterval(), () -> {
            if (!over) {
                long sent = claims.now();
                connection.reply(loop(), new Command.Heartbeat(id().session())).whenComplete((reply, failure) -> {
                    lastHeartbeat = failure == null ? sent : lastHeartbeat;
                });
                keepSessionAlive();
            }
        }));
    }

    /** Handles a timeout while the claim is still queued. */
    private void elapsed(Reply.Queued place) {
        if (operation.staysInQueue()) {
            report(claims.waiting(operation, place, remaining()), false);
            return;
        }
        switch (connection.claims().timeOut(id(), this, ClaimController.undoing(operation))) {
            case WITHDRAWN -> cancelTimers();
            case GRANTED -> checkSession();
            case LEFT_TO_COPY -> {
                abandon();
                exchange.fail(Problem.of(409, "repeated", "A later copy of this request is still waiting.", true));
            }
        }
    }

    @Override
    public void withdrawn(CompletableFuture<Reply> withdrawal) {
        if (over) {
            return;
        }
        end();
        Reply.Queued place = lastPlace;
        withdrawal.whenCompleteAsync(
                exchange.then(reply -> {
                    if (reply instanceof Reply.Broken) {
                        exchange.fail(ProblemMapper.of(name(), id(), reply));
                    } else if (reply instanceof Reply.Refused refused
                            && refused.reason() != Reply.Refusal.SESSION_ENDED) {
                        // The claim still exists, so the client must be told about it.
                        if (place == null) {
                            exchange.fail(Problem.unavailable("The state of the claim is not known yet."));
                        } else {
                            exchange.answer(claims.waiting(operation, place, remaining()));
                        }
                    } else if (acquires) {
                        claims.tellBusy(exchange, connection, operation);
                    } else {
                        exchange.fail(ProblemMapper.of(name(), id(), Reply.UNKNOWN));
                    }
                }),
                loop());
    }

    @Override
    public boolean isWaitingAcquire() {
        return acquires && !exchange.isGone();
    }

    private Duration remaining() {
        return Duration.ofMillis(operation.session().leaseMillis()).minusNanos(claims.now() - lastHeartbeat);
    }

    private void held(Grant grant) {
        report(claims.held(operation, grant, remaining()), true);
    }

    /** If another request has just withdrawn the claim, {@link #withdrawn} responds instead. */
    private void report(Response response, boolean isGrant) {
        if (connection.claims().report(id(), this, isGrant)) {
            end();
            exchange.answer(response);
        }
    }

    @Override
    public void happened(Event event) {
        if (over || !begun) {
            return;
        }
        switch (event) {
            case Event.SessionEnded ended -> {
                stop();
                exchange.fail(
                        Problem.of(410, "session-ended", "The session has ended. expired=" + ended.expired(), false)
                                .with("session", ended.session()));
            }
            case Event.Granted granted
            when granted.claim().equals(id()) && granted.lock().equals(name()) -> {
                sawUnreported = true;
                granted(granted.grant());
            }
            case Event.Broken broken
            when broken.claim().equals(id()) -> {
                stop();
                exchange.fail(ProblemMapper.of(name(), id(), broken.note()));
            }
            case Event.Granted _, Event.Converted _, Event.Broken _, Event.Settled _, Event.Contended _ -> {}
        }
    }

    @Override
    public void ended(EngineUnavailableException why) {
        if (!over) {
            stop();
            exchange.fail(why);
        }
    }

    /**
     * Called when the client disconnects before any response was sent. Until the claim's state is known, the request
     * goes on. A long wait may be between two of its requests while a late copy comes and goes, so it briefly keeps its
     * place, and the lock if its turn comes.
     */
    private void gone() {
        if (over || (lastPlace == null && !hasGrant)) {
            return;
        }
        if (!operation.endsWithClient()) {
            stop();
        } else if (mayContinue) {
            cancelTimers();
            timers.add(exchange.later(GRACE, this::abandon));
        } else {
            abandon();
        }
    }

    /** Ends this request, and with the last request also a session of one hold whose claim nobody knows. */
    private void abandon() {
        end();
        boolean undoes = sawUnreported && operation.session().ofOneHold();
        connection.claims().leave(id(), this, undoes ? ClaimController.undoing(operation) : null);
    }

    private void stop() {
        end();
        connection.claims().leave(id(), this, null);
    }

    private void end() {
        over = true;
        cancelTimers();
        connection.leave(id().session(), this);
    }

    private void cancelTimers() {
        timers.forEach(timer -> timer.cancel(false));
        timers.clear();
    }
}
