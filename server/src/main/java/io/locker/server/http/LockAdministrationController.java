package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.Json;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.NamesListed;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import io.locker.tableclient.ServiceMessageTranslator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Handles the HTTP requests that list, show, watch and break locks. */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class LockAdministrationController {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private LockAdministrationController() {}

    static void show(Exchange exchange, EngineConnection connection, LockName name) {
        ClaimController.inspectLock(connection, exchange.loop(), name)
                .whenComplete(exchange.then(
                        inspected -> exchange.answer(Response.json(200, LockJson.lock(name, inspected)))));
    }

    static void list(Exchange exchange, EngineConnection connection, ApiRequest.ListLocks wanted) {
        BiFunction<String, Integer, CompletableFuture<List<String>>> listAfter = (after, limit) -> connection
                .ask(exchange.loop(), id -> new ServiceCall.ListNames(id, wanted.prefix(), after, limit), false)
                .thenApply(listed -> ((NamesListed) listed)
                        .names().stream().map(LockName::value).toList());
        // The largest page is all that the engine lists at once, so a second call looks for a further name.
        listAfter
                .apply(wanted.after(), wanted.limit())
                .thenCompose(names -> names.size() < wanted.limit()
                        ? CompletableFuture.completedFuture(page(names, false))
                        : listAfter.apply(names.getLast(), 1).thenApply(more -> page(names, !more.isEmpty())))
                .whenComplete(exchange.then(exchange::answer));
    }

    private static Response page(List<String> names, boolean more) {
        return Response.json(
                200,
                new Json.Fields()
                        .put("names", names)
                        .put("next", more ? names.getLast() : null)
                        .done());
    }

    /** Breaks the current hold, or the hold with the token that the request names. */
    static void breakHolds(Exchange exchange, EngineConnection connection, ApiRequest.Break wanted) {
        if (wanted.token().isPresent()) {
            breakHold(exchange, connection, wanted, wanted.token().getAsLong());
            return;
        }
        ClaimController.inspectLock(connection, exchange.loop(), wanted.name())
                .whenComplete(exchange.then(inspected -> {
                    LockView lock = ServiceMessageTranslator.lock(wanted.name(), inspected);
                    long token = token(lock);
                    if (token == 0) {
                        exchange.fail(notHeld(wanted.name()));
                    } else {
                        breakHold(exchange, connection, wanted, token);
                    }
                }));
    }

    private static long token(LockView lock) {
        return lock.grants().stream()
                .mapToLong(grant -> grant.token())
                .findFirst()
                .orElse(lock.lingering().stream()
                        .mapToLong(end -> end.grant().token())
                        .findFirst()
                        .orElse(0));
    }

    private static Problem notHeld(LockName name) {
        return Problem.of(
                        409,
                        "nothing-to-break",
                        "The lock is not held, or is held with a different token. name=\"" + name + "\"",
                        false)
                .with("name", name.value());
    }

    private static void breakHold(Exchange exchange, EngineConnection connection, ApiRequest.Break wanted, long token) {
        exchange.forbidRedirect();
        exchange.addDetail("token", ProblemMapper.text(token));
        Command command = new Command.BreakHolds(wanted.name(), wanted.by(), wanted.reason(), token);
        connection.reply(exchange.loop(), command).whenComplete((reply, failure) -> {
            if (failure != null) {
                exchange.fail(failure);
            } else if (reply instanceof Reply.Done) {
                exchange.answer(Response.json(
                        200,
                        new Json.Fields()
                                .put("name", wanted.name().value())
                                .put("state", "broken")
                                .put("token", ProblemMapper.text(token))
                                .done()));
            } else {
                exchange.fail(notHeld(wanted.name()).with("token", ProblemMapper.text(token)));
            }
        });
    }

    /** Streams the state of a lock, initially and whenever a change is detected. */
    static void watch(Exchange exchange, EngineConnection connection, LockName name, Supplier<EventStream> begin) {
        ClaimController.inspectLock(connection, exchange.loop(), name).whenComplete(exchange.then(first -> {
            if (exchange.isGone()) {
                return;
            }
            EventStream stream = begin.get();
            AtomicReference<String> shown = new AtomicReference<>("");
            tell(name, first, shown, stream);
            stream.every(
                    POLL_INTERVAL,
                    () -> ClaimController.inspectLock(connection, stream.loop(), name)
                            .whenComplete((inspected, failure) -> {
                                if (failure == null) {
                                    tell(name, inspected, shown, stream);
                                } else if (connection.isOver()) {
                                    stream.tell("moved", Map.of("detail", "The node is no longer the leader."));
                                    stream.end();
                                }
                            }));
        }));
    }

    /** Sends the state if it has changed. Time is ignored in the comparison, because it always changes. */
    private static void tell(
            LockName name, LockInspected inspected, AtomicReference<String> shown, EventStream stream) {
        String now = inspected.waiting() + inspected.document();
        if (!now.equals(shown.getAndSet(now))) {
            stream.tell("lock", LockJson.lock(name, inspected));
        }
    }
}
