package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Problem;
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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that waits for a grant: it sends the claim, checks the claim's state, and waits.
 *
 * <ol>
 *   <li>A fresh grant is reported immediately. Any other reply may be a remembered reply to an earlier copy of the
 *       request, so it is verified against the session's state.
 *   <li>Of two requests for one claim, the later one controls the claim; the earlier one gets its response immediately.
 *   <li>While a request waits, the server keeps its hold's session alive, because the open connection shows that the
 *       client is waiting. After the grant, the client must do so.
 *   <li>If the client disconnects, the claim is withdrawn only if it was never reported. Otherwise the hold stays until
 *       its lease ends.
 * </ol>
 */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class PendingClaimRequest implements SessionListener {
    /** The number of heartbeats per lease that the server sends for a waiting session. */
    private static final int HEARTBEATS_PER_LEASE = 4;

    private final Exchange exchange;
    private final EngineConnection connection;
    private final ClaimController claims;
    private final long began;
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();
    private ClaimRequestParameters operation;
    private long lastHeartbeat;
    /** Whether events now refer to this claim, and not to an earlier one with the same id. */
    private boolean begun;

    private boolean waits;
    private boolean over;

    PendingClaimRequest(
            Exchange exchange, EngineConnection connection, ClaimController claims, ClaimRequestParameters operation) {
        this.exchange = exchange;
        this.connection = connection;
        this.claims = claims;
        this.operation = operation;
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
        connection.listen(id(), this);
        exchange.onGone(this::gone);
        HttpSessionId session = operation.session();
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
        connection.executeAsListener(id(), this, commands).stream()
                .reduce((opened, asked) -> opened.thenCombine(
                        asked, (open, replied) -> open.reply() instanceof Reply.Done ? replied : open))
                .ifPresent(answer -> answer.whenComplete(then(this::acquired)));
    }

    /** Checks the state of an existing claim. */
    void await() {
        connection.listen(id(), this);
        exchange.onGone(this::stop);
        checkSession();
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
        if (reply instanceof Reply.Granted granted
                && lock != null
                && lock.now() == granted.grant().since()) {
            granted(granted.grant());
        } else if (reply instanceof Reply.Granted) {
            checkSession();
        } else if (reply instanceof Reply.Queued) {
            if (!operation.mayWait()) {
                operation = operation.recalling(); // an earlier copy of the request has started the recall
            }
            checkSession();
        } else {
            notGranted(reply);
        }
    }

    /**
     * Handles a fresh grant, which the engine reports only to this request. A grant that is merely found in the
     * session's state may have been reported by an earlier copy of the request, and is not withdrawn.
     */
    private void granted(Grant grant) {
        if (exchange.isGone() && operation.endsWithClient()) {
            giveUp();
        } else {
            held(grant);
        }
    }

    private void notGranted(Reply reply) {
        if (operation.session().ofOneHold() && !(reply instanceof Reply.Refused refused && isOver(refused))) {
            giveUp();
        } else {
            stop();
        }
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
        if (reply instanceof Reply.Granted granted) {
            held(granted.grant());
        } else if (reply instanceof Reply.Queued queued) {
            queued(queued);
        } else {
            stop();
            exchange.fail(ProblemMapper.of(name(), id(), reply));
        }
    }

    private void queued(Reply.Queued place) {
        Duration left = operation.maxWait().minusNanos(claims.now() - began);
        if (left.isNegative() || left.isZero()) {
            elapsed(place);
            return;
        }
        waits = true;
        if (exchange.isGone()) {
            gone();
            return;
        }
        timers.add(exchange.later(left, this::checkSession));
        if (operation.session().ofOneHold()) {
            keepSessionAlive();
        }
    }

    private void keepSessionAlive() {
        timers.add(exchange.later(Duration.ofMillis(operation.session().leaseMillis() / HEARTBEATS_PER_LEASE), () -> {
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
            stop();
            exchange.answer(claims.waiting(operation, place, remaining()));
        } else {
            giveUp().whenComplete(exchange.then(reply -> {
                if (reply instanceof Reply.Broken) {
                    exchange.fail(ProblemMapper.of(name(), id(), reply));
                } else if (reply instanceof Reply.Refused refused && refused.reason() != Reply.Refusal.SESSION_ENDED) {
                    // The claim still exists, so the client must be told about it.
                    exchange.answer(claims.waiting(operation, place, remaining()));
                } else {
                    claims.tellBusy(exchange, connection, operation);
                }
            }));
        }
    }

    /** Withdraws the claim, unless the client has repeated the request meanwhile. */
    private CompletableFuture<Reply> giveUp() {
        end();
        return connection.giveUp(id(), this, ClaimController.undoing(operation));
    }

    private Duration remaining() {
        return Duration.ofMillis(operation.session().leaseMillis()).minusNanos(claims.now() - lastHeartbeat);
    }

    private void held(Grant grant) {
        stop();
        exchange.answer(claims.held(operation, grant, remaining()));
    }

    @Override
    public void happened(Event event) {
        if (over || !begun) {
            return;
        }
        if (event instanceof Event.SessionEnded ended) {
            stop();
            exchange.fail(Problem.of(410, "session-ended", "The session has ended. expired=" + ended.expired(), false)
                    .with("session", ended.session()));
        } else if (event instanceof Event.ClaimEvent ofClaim && ofClaim.claim().equals(id())) {
            if (event instanceof Event.Granted granted && granted.lock().equals(name())) {
                granted(granted.grant());
            } else if (event instanceof Event.Broken broken) {
                stop();
                exchange.fail(ProblemMapper.of(name(), id(), broken.note()));
            }
        }
    }

    @Override
    public void ended(EngineUnavailableException why) {
        if (!over) {
            stop();
            exchange.fail(why);
        }
    }

    @Override
    public void replaced() {
        stop();
        exchange.fail(Problem.of(
                409, "repeated", "This request was superseded by a retry, which receives the response.", false));
    }

    /** Called when the client disconnects before any response was sent. */
    private void gone() {
        if (!over && waits) {
            if (operation.endsWithClient()) {
                giveUp();
            } else {
                stop();
            }
        }
    }

    private void stop() {
        end();
        connection.leave(id(), this);
    }

    private void end() {
        over = true;
        timers.forEach(timer -> timer.cancel(false));
        timers.clear();
    }
}
