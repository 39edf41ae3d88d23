package io.locker.benchmarks.crowd;

import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.Response;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Many sessions on a few connections. Each session is named, and speaks, as one of a program that uses the API. */
final class SimulatedSessions implements AutoCloseable {
    private static final int BATCH = 250;
    private static final long LEASE_MICROS = 3_600_000_000L;

    private final List<SimulatedSessionsConnection> connections = new ArrayList<>();
    private final String prefix;
    private final long[] numbers;

    private SimulatedSessions(String prefix, int sessions) {
        this.prefix = prefix;
        numbers = new long[sessions];
    }

    /** Connects, and opens no session yet. */
    static SimulatedSessions connect(String address, Size size, Consumer<Event> events) {
        SimulatedSessions crowd = new SimulatedSessions(size.prefix(), size.sessions());
        for (int i = 0; i < size.connections(); i++) {
            crowd.connections.add(SimulatedSessionsConnection.open(address, events));
        }
        return crowd;
    }

    /**
     * How large a crowd is.
     *
     * @param prefix of the ids of its sessions, 8 characters
     * @param connections on how many connections it comes
     * @param sessions how many sessions it has in all
     */
    record Size(String prefix, int connections, int sessions) {}

    int sessions() {
        return numbers.length;
    }

    List<SimulatedSessionsConnection> connections() {
        return connections;
    }

    SimulatedSessionsConnection lineOf(int session) {
        return connections.get(session % connections.size());
    }

    String id(int session) {
        return String.format(Locale.ROOT, "%s%018x", prefix, session);
    }

    /** Returns which session has an id. */
    int indexOf(String id) {
        return Integer.parseInt(id.substring(prefix.length()), 16);
    }

    private static String holder(int session) {
        return String.format(Locale.ROOT, "web-%03d (pid %d)", session % 500, 1_000 + session);
    }

    void open() {
        each(sessions(), s -> s, this::opening, Reply.Done.class::isInstance);
    }

    private Command opening(int session) {
        return new Command.OpenSession(id(session), holder(session), LEASE_MICROS);
    }

    Command beat(int session) {
        return new Command.Heartbeat(id(session));
    }

    Command close(int session) {
        return new Command.CloseSession(id(session));
    }

    /** Asks for a lock; the claim has the number of the request. */
    Command.Acquire acquire(int session, String name) {
        RequestId request = request(session);
        Claim claim = Claim.of(
                new ClaimId(request.session(), request.number()),
                Demand.exclusive(),
                new ClaimOrigin(holder(session), "", ""));
        return new Command.Acquire(request, new LockName(name), claim, true);
    }

    Command release(int session, long claim) {
        return new Command.Release(request(session), new ClaimId(id(session), claim), 0);
    }

    Command withdraw(int session, long claim) {
        return new Command.Withdraw(request(session), new ClaimId(id(session), claim));
    }

    /** The session is done with all requests before. */
    private RequestId request(int session) {
        numbers[session]++;
        return new RequestId(id(session), numbers[session], numbers[session] - 1);
    }

    /** Has many commands carried out, as many at a time as the connections take. */
    void each(int count, IntUnaryOperator session, IntFunction<Command> making, Predicate<Reply> expected) {
        calls(
                count,
                session,
                i -> {
                    Command command = making.apply(i);
                    return id -> new ServiceCall.ExecuteCommand(id, command);
                },
                answer -> answer instanceof ServiceMessage.CommandExecuted replied && expected.test(replied.reply()));
    }

    /** Takes all sessions over on these connections. */
    void resume(Predicate<Response> expected) {
        calls(sessions(), s -> s, s -> id -> new ServiceCall.ResumeSession(id, id(s)), expected);
    }

    private void calls(
            int count,
            IntUnaryOperator session,
            IntFunction<LongFunction<ServiceCall>> making,
            Predicate<Response> expected) {
        AtomicLong good = new AtomicLong();
        AtomicReference<@Nullable Response> bad = new AtomicReference<>();
        Consumer<Response> answered = answer -> {
            if (expected.test(answer)) {
                good.incrementAndGet();
            } else {
                bad.set(answer);
            }
        };
        List<List<LongFunction<ServiceCall>>> unsent = new ArrayList<>();
        connections.forEach(connection -> unsent.add(new ArrayList<>()));
        for (int i = 0; i < count; i++) {
            int at = session.applyAsInt(i) % connections.size();
            unsent.get(at).add(making.apply(i));
            if (unsent.get(at).size() == BATCH) {
                connections.get(at).send(unsent.set(at, new ArrayList<>()), answered);
            }
        }
        for (int at = 0; at < connections.size(); at++) {
            connections.get(at).send(unsent.get(at), answered);
        }
        connections.forEach(SimulatedSessionsConnection::settle);
        if (good.get() != count) {
            throw new IllegalStateException(
                    "Some responses were unexpected. wanted=" + count + " good=" + good + " answer=" + bad);
        }
    }

    /** Returns how many words the node has said to all of them. */
    long words() {
        return connections.stream()
                .mapToLong(SimulatedSessionsConnection::words)
                .sum();
    }

    @Override
    public void close() {
        connections.forEach(SimulatedSessionsConnection::close);
    }
}
