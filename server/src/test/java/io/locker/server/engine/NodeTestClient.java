package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A client's connection to a node in this process, which makes one call at a time. */
final class NodeTestClient implements MessageSink, AutoCloseable {
    private final Map<Long, ServiceMessage.Response> answers = new ConcurrentHashMap<>();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final List<ServiceMessage> messages = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable BackendUnavailableException> ended = new AtomicReference<>();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong unsent = new AtomicLong();
    private final ClientConnection clientConnection;

    NodeTestClient(ServerEngine server) {
        clientConnection = server.connect(this);
    }

    @Override
    public void deliver(List<ServiceMessage> said) {
        for (ServiceMessage message : said) {
            messages.add(message);
            if (message instanceof ServiceMessage.Response answer) {
                answers.put(answer.id(), answer);
            } else if (message instanceof ServiceMessage.SessionEvent happened) {
                events.add(happened.event());
            }
        }
    }

    @Override
    public long unsentBytes() {
        return unsent.get();
    }

    /** Simulates a client that has stopped reading, with the given number of unread bytes. */
    void clog(long bytes) {
        unsent.set(bytes);
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        ended.set(why);
    }

    boolean isEnded() {
        return ended.get() != null;
    }

    List<Event> events() {
        return events;
    }

    /** Returns the number of responses and events received. */
    int heard() {
        return messages.size();
    }

    long begin(Command command) {
        long id = ids.incrementAndGet();
        clientConnection.send(List.of(new ServiceCall.ExecuteCommand(id, command)));
        return id;
    }

    Optional<ServiceMessage.Response> answer(long id) {
        return Optional.ofNullable(answers.get(id));
    }

    ServiceMessage.Response await(long id) {
        Await.until("the call is answered", () -> answers.containsKey(id) || isEnded());
        ServiceMessage.Response answer = answers.get(id);
        if (answer == null) {
            throw new IllegalStateException("The line ended.", ended.get());
        }
        return answer;
    }

    Reply execute(Command command) {
        ServiceMessage.Response answer = successful(await(begin(command)));
        assertThat(answer).isInstanceOf(ServiceMessage.CommandExecuted.class);
        return ((ServiceMessage.CommandExecuted) answer).reply();
    }

    ServiceMessage.Response call(LongFunction<ServiceCall> call) {
        long id = ids.incrementAndGet();
        clientConnection.send(List.of(call.apply(id)));
        return await(id);
    }

    ServiceMessage.SessionResumed resume(String session) {
        return (ServiceMessage.SessionResumed) successful(call(id -> new ServiceCall.ResumeSession(id, session)));
    }

    /** Throws the cause of a failed call, so that the build can distinguish a timeout from a wrong response. */
    static ServiceMessage.Response successful(ServiceMessage.Response answer) {
        if (answer instanceof ServiceMessage.Failed failed) {
            throw failed.why();
        }
        return answer;
    }

    Reply open(String session, long leaseMillis) {
        return execute(new Command.OpenSession(session, "tests", leaseMillis * 1_000));
    }

    static Command.Acquire acquire(String session, long number, String lock) {
        return new Command.Acquire(
                new RequestId(session, number, 0),
                new LockName(lock),
                Claim.of(new ClaimId(session, number), Demand.exclusive(), ClaimOrigin.NONE),
                true);
    }

    static Command.Release release(String session, long number, long claim) {
        return new Command.Release(new RequestId(session, number, 0), new ClaimId(session, claim), 0);
    }

    static long token(Reply reply) {
        return ((Reply.Granted) reply).grant().token();
    }

    @Override
    public void close() {
        clientConnection.close();
    }
}
