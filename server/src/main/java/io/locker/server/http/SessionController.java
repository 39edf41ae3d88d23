package io.locker.server.http;

import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Json;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.locker.server.http.request.Route;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Handles the HTTP requests for sessions.
 *
 * <p>The node never renews a session that the client has opened, because a frozen program has open connections too.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class SessionController {
    private final ClaimController claims;

    SessionController(ClaimController claims) {
        this.claims = claims;
    }

    void open(Exchange exchange, EngineConnection connection, ApiRequest.OpenSession wanted) {
        long sent = claims.now();
        HttpSessionId session = wanted.session();
        Command command = new Command.OpenSession(session.id(), wanted.holder(), session.leaseMicros());
        connection.reply(exchange.loop(), command).whenComplete(exchange.then(reply -> {
            if (reply instanceof Reply.Done) {
                exchange.answer(Response.json(201, alive(session, sent).done()));
            } else {
                exchange.fail(Problem.of(429, "limit-reached", "No more sessions can be opened. why=" + reply, true));
            }
        }));
    }

    private Json.Fields alive(HttpSessionId session, long sent) {
        Duration left = Duration.ofMillis(session.leaseMillis()).minusNanos(claims.now() - sent);
        return new Json.Fields()
                .put("session", session.id())
                .put("ttlMillis", session.leaseMillis())
                .put("expiresInMillis", Math.max(0, left.toMillis()));
    }

    private static Problem ended(HttpSessionId session) {
        return Problem.of(410, "session-ended", "The session does not exist or has ended. session=" + session, false)
                .with("session", session.id());
    }

    void of(Exchange exchange, EngineConnection connection, ApiRequest.SessionRequest wanted) {
        HttpSessionId session = wanted.session();
        if (wanted.route() == Route.RENEW_SESSION) {
            renew(exchange, connection, session);
        } else if (wanted.route() == Route.CLOSE_SESSION) {
            connection
                    .reply(exchange.loop(), new Command.CloseSession(session.id()))
                    .whenComplete(exchange.then(reply -> {
                        if (reply instanceof Reply.Done) {
                            exchange.answer(Response.json(
                                    200,
                                    new Json.Fields()
                                            .put("session", session.id())
                                            .put("state", "closed")
                                            .done()));
                        } else {
                            exchange.fail(ended(session));
                        }
                    }));
        } else {
            show(exchange, connection, session);
        }
    }

    private void renew(Exchange exchange, EngineConnection connection, HttpSessionId session) {
        long sent = claims.now();
        connection.reply(exchange.loop(), new Command.Heartbeat(session.id())).whenComplete(exchange.then(reply -> {
            if (reply instanceof Reply.Done) {
                exchange.answer(Response.json(200, alive(session, sent).done()));
            } else {
                exchange.fail(ended(session));
            }
        }));
    }

    private void show(Exchange exchange, EngineConnection connection, HttpSessionId session) {
        long sent = claims.now();
        connection.resume(exchange.loop(), session.id()).whenComplete(exchange.then(resumed -> {
            if (resumed.alive()) {
                exchange.answer(Response.json(
                        200,
                        alive(session, sent)
                                .put(
                                        "claims",
                                        resumed.standings().stream()
                                                .map(SessionEventStreamer::standing)
                                                .toList())
                                .done()));
            } else {
                exchange.fail(ended(session));
            }
        }));
    }

    /** Streams the events of a session. The stream is opened only once the session is known to exist. */
    void watch(Exchange exchange, EngineConnection connection, HttpSessionId session, Supplier<EventStream> begin) {
        SessionEventStreamer events = new SessionEventStreamer(exchange.loop());
        connection.listen(session.id(), events);
        connection.resume(exchange.loop(), session.id()).whenComplete((resumed, failure) -> {
            if (failure != null || !resumed.alive() || exchange.isGone()) {
                connection.leave(session.id(), events);
                exchange.fail(failure != null ? failure : ended(session).refused());
                return;
            }
            EventStream stream;
            try {
                stream = begin.get();
            } catch (RuntimeException e) { // there are too many streams
                connection.leave(session.id(), events);
                exchange.fail(e);
                return;
            }
            stream.onOver(() -> connection.leave(session.id(), events));
            events.begin(stream, resumed.standings());
        });
    }
}
