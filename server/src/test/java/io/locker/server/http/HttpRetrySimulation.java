package io.locker.server.http;

import static io.locker.testsupport.sim.world.EventScheduler.MILLI;
import static io.locker.testsupport.sim.world.EventScheduler.SECOND;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.ApiRequest.RequestNumber;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.tableclient.ServiceMessageTranslator;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * HTTP clients that take turns at one lock, and repeat their acquires as the manual says. The copies that they have
 * abandoned arrive early or late. The simulation checks that:
 *
 * <ul>
 *   <li>no live request ends before its wait has elapsed, and a long wait keeps its place;
 *   <li>a reported grant lasts until its release, and excludes all others;
 *   <li>in the end, nobody holds the lock. Leases outlast the run, unless an election may lose a withdrawal.
 * </ul>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a missing response shows as a client that never finishes
final class HttpRetrySimulation {
    private static final LockName LOCK = new LockName("lock");
    private static final int CLIENTS = 3;
    private static final int ROUNDS = 4;
    private static final long END = 1_000 * SECOND;

    /** Mistakes that the simulation must find. */
    enum Bug {
        NONE,
        /** A copy whose client disconnects withdraws the claim, although another copy waits. */
        DISCONNECTION_WITHDRAWS,
        /** Each copy takes the claim's events away from the earlier ones. */
        LATER_COPY_TAKES_OVER,
        /** A grant is reported before the connection is polled again. */
        CONNECTION_NOT_POLLED
    }

    private final EventScheduler timeline = new EventScheduler();
    private final SeededRandom dice;
    private final Bug bug;
    private final SimulatedHttpNode node;
    private final List<SimulatedEventLoop> loops = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final boolean hasElections;
    private @Nullable Turn holder;
    private int finished;
    private int grants;

    HttpRetrySimulation(long seed, Bug bug) {
        this.bug = bug;
        dice = new SeededRandom(seed);
        node = new SimulatedHttpNode(timeline, dice.split());
        for (int i = 0; i < 2; i++) {
            loops.add(new SimulatedEventLoop(timeline, dice.split(), bug == Bug.CONNECTION_NOT_POLLED));
        }
        hasElections = dice.chance(250);
    }

    /** Runs the world, and returns the properties that it violated. */
    List<String> run() {
        for (int i = 0; i < CLIENTS; i++) {
            timeline.after(SECOND, new Turn("client" + i, 1)::begin);
        }
        for (int i = 0; hasElections && i < 3; i++) {
            timeline.after(dice.between(SECOND, 15 * SECOND), node::elect);
        }
        timeline.runUntil(END);
        check(finished == CLIENTS, "A client did not finish.");
        ClaimController.inspectLock(node.connect(true).orElseThrow(), loops.get(0), LOCK)
                .thenAccept(lock ->
                        check(ServiceMessageTranslator.lock(LOCK, lock).isIdle(), "The lock is held by nobody."));
        timeline.runUntil(END + SECOND);
        return violations;
    }

    int grants() {
        return grants;
    }

    private void check(boolean condition, String violation) {
        if (!condition) {
            violations.add(violation + " atMillis=" + timeline.now() / MILLI);
        }
    }

    private static String field(Response response, String name) {
        String body = new String(response.body(), StandardCharsets.UTF_8);
        Matcher value = Pattern.compile('"' + name + "\":\"(?:urn:locker:problem:)?([^\"]*)")
                .matcher(body);
        return value.find() ? value.group(1) : "";
    }

    /** One connection with one request. */
    private final class Connection {
        private final SimulatedEventLoop loop = dice.pick(loops);
        private final Exchange exchange;

        Connection(Consumer<Response> client) {
            exchange = new Exchange(loop, "/", url -> null, client);
        }

        void send(ApiRequest request, Runnable afterRead) {
            loop.onNextPoll(() -> {
                Optional<EngineConnection> engine = node.connect(bug != Bug.LATER_COPY_TAKES_OVER);
                if (engine.isEmpty()) {
                    exchange.fail(Problem.unavailable("No leader is available."));
                } else if (request instanceof ApiRequest.Acquire acquire) {
                    node.claims().acquire(exchange, engine.get(), acquire);
                } else if (request instanceof ApiRequest.Renew renew) {
                    node.claims().renew(exchange, engine.get(), renew);
                } else if (request instanceof ApiRequest.Release release) {
                    node.claims().release(exchange, engine.get(), release);
                }
                afterRead.run();
            });
        }

        void close(HttpSessionId session) {
            loop.onNextPoll(() -> {
                if (bug == Bug.DISCONNECTION_WITHDRAWS && !exchange.isAnswered()) {
                    node.connect(true).ifPresent(engine -> node.claims().close(engine, loop, session));
                }
                exchange.leave();
            });
        }
    }

    /** One acquire of a client, with its hold and its release. */
    private final class Turn {
        private final String client;
        private final int round;
        private final HttpSessionId session;
        private final Duration wait = Duration.ofMillis(dice.pick(List.of(0, 300, 1_500, 60_000)));
        private final ApiRequest.Acquire acquire;
        private String place = "";

        Turn(String client, int round) {
            this.client = client;
            this.round = round;
            session = HttpSessionId.of(true, Duration.ofSeconds(hasElections ? 20 : 3_600), client + "." + round);
            ApiRequest.ClaimDetails how =
                    new ApiRequest.ClaimDetails(Demand.exclusive(), ClaimOrigin.NONE, wait, false);
            acquire = new ApiRequest.Acquire(LOCK, new RequestNumber(session, 1), false, how);
        }

        void begin() {
            if (dice.chance(100)) {
                sendLateCopy(); // The client gives up without a retry.
                next();
            } else {
                attempt();
            }
        }

        private void attempt() {
            if (dice.chance(400)) {
                sendLateCopy();
            }
            if (dice.chance(200)) {
                // This copy arrives at once, but its disconnection arrives late or never.
                Connection silent = new Connection(unread -> {});
                silent.send(acquire, () -> {
                    timeline.after(dice.between(100, 300) * MILLI, this::sendLiveCopy);
                    timeline.after(
                            dice.chance(500) ? END : dice.between(300, 3_000) * MILLI, () -> silent.close(session));
                });
            } else {
                sendLiveCopy();
            }
        }

        private void sendLateCopy() {
            Connection abandoned = new Connection(unread -> {});
            timeline.after(
                    dice.between(50, dice.pick(List.of(100, 3_000, 20_000))) * MILLI,
                    () -> abandoned.send(acquire, () -> abandoned.close(session)));
        }

        private void sendLiveCopy() {
            long sentAt = timeline.now();
            new Connection(response -> answered(response, timeline.now() - sentAt)).send(acquire, () -> {});
        }

        private void answered(Response response, long waited) {
            String type = field(response, "type");
            switch (response.status()) {
                case 200 -> hold(field(response, "token"));
                case 202 -> {
                    String number = field(response, "number");
                    check(hasElections || place.isEmpty() || place.equals(number), "A long wait lost its place.");
                    place = number;
                    timeline.after(dice.between(0, 300) * MILLI, this::attempt);
                }
                case 503 -> {
                    check(hasElections, "The leader was unavailable.");
                    timeline.after(50 * MILLI, this::sendLiveCopy);
                }
                default -> {
                    boolean isTimeout = type.equals("busy") || type.equals("repeated");
                    check(isTimeout && waited >= wait.toNanos(), "A live request was evicted. type=" + type);
                    timeline.after(MILLI, type.equals("repeated") ? this::sendLiveCopy : this::next);
                }
            }
        }

        private void hold(String token) {
            grants++;
            check(holder == null, "Two clients hold the lock.");
            holder = this;
            timeline.after(
                    dice.between(0, dice.pick(List.of(20, 3_000))) * MILLI,
                    () -> new Connection(renewed -> {
                                check(
                                        renewed.status() == 503
                                                || field(renewed, "token").equals(token),
                                        "A grant was revoked.");
                                holder = null;
                                release();
                            })
                            .send(new ApiRequest.Renew(LOCK, session, 1), () -> {}));
        }

        private void release() {
            new Connection(response ->
                            timeline.after(50 * MILLI, response.status() == 503 ? this::release : this::next))
                    .send(new ApiRequest.Release(LOCK, new RequestNumber(session, 2), 1), () -> {});
        }

        private void next() {
            if (round == ROUNDS) {
                finished++;
            } else {
                timeline.after(dice.between(0, 1_000) * MILLI, new Turn(client, round + 1)::begin);
            }
        }
    }
}
