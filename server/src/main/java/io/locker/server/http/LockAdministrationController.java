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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What is there to see, and what an administrator does about it. */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange is told how everything ends
final class LockAdministrationController {
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private LockAdministrationController() {}

    static void show(Exchange exchange, EngineConnection connection, LockName name) {
        ClaimController.look(connection, exchange.loop(), name)
                .whenComplete(
                        exchange.then(looked -> exchange.answer(Response.json(200, LockJson.lock(name, looked)))));
    }

    static void list(Exchange exchange, EngineConnection connection, ApiRequest.ListLocks wanted) {
        connection
                .ask(
                        exchange.loop(),
                        id -> new ServiceCall.ListNames(id, wanted.prefix(), wanted.after(), wanted.limit() + 1),
                        false)
                .thenApply(NamesListed.class::cast)
                .whenComplete(exchange.then(listed -> exchange.answer(page(listed, wanted.limit()))));
    }

    private static Response page(NamesListed listed, int limit) {
        List<String> names =
                listed.names().stream().map(LockName::value).limit(limit).toList();
        boolean more = listed.names().size() > limit;
        return Response.json(
                200,
                new Json.Fields()
                        .put("names", names)
                        .put("next", more ? names.get(names.size() - 1) : null)
                        .done());
    }

    /** Breaks the hold that is seen, or that was seen before and is named by its token. */
    static void breakHolds(Exchange exchange, EngineConnection connection, ApiRequest.Break wanted) {
        if (wanted.token().isPresent()) {
            breakHold(exchange, connection, wanted, wanted.token().getAsLong());
            return;
        }
        ClaimController.look(connection, exchange.loop(), wanted.name()).whenComplete(exchange.then(looked -> {
            LockView lock = ServiceMessageTranslator.lock(wanted.name(), looked);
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

    /** Tells by a stream how a lock is, now and whenever it is seen to have changed. */
    static void watch(Exchange exchange, EngineConnection connection, LockName name, Supplier<EventStream> begin) {
        ClaimController.look(connection, exchange.loop(), name).whenComplete(exchange.then(first -> {
            if (exchange.isGone()) {
                return;
            }
            EventStream stream = begin.get();
            AtomicReference<String> shown = new AtomicReference<>("");
            tell(name, first, shown, stream);
            stream.every(
                    LOOK_AGAIN,
                    () -> ClaimController.look(connection, stream.loop(), name).whenComplete((looked, failure) -> {
                        if (failure == null) {
                            tell(name, looked, shown, stream);
                        } else if (connection.isOver()) {
                            stream.tell("moved", Map.of("detail", "The node is no longer the leader."));
                            stream.end();
                        }
                    }));
        }));
    }

    /** Time passes all the time; what else there is to see decides whether it is told. */
    private static void tell(LockName name, LockInspected looked, AtomicReference<String> shown, EventStream stream) {
        String now = looked.waiting() + looked.document();
        if (!now.equals(shown.getAndSet(now))) {
            stream.tell("lock", LockJson.lock(name, looked));
        }
    }
}
