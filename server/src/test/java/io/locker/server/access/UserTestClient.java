package io.locker.server.access;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A connection of an authenticated user, which makes one call at a time. */
final class UserTestClient implements MessageSink, AutoCloseable {
    private static final long LEASE = 30_000_000;

    private final Map<Long, ServiceMessage.Response> answers = new ConcurrentHashMap<>();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable BackendUnavailableException> ended = new AtomicReference<>();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicInteger acceptedReleases = new AtomicInteger();
    private final AtomicInteger speakers = new AtomicInteger();
    private final ClientConnection clientConnection;

    UserTestClient(ConnectionAcceptor acceptor) {
        clientConnection = acceptor.connect(this);
    }

    @Override
    public void deliver(List<ServiceMessage> messages) {
        if (speakers.incrementAndGet() != 1) {
            throw new IllegalStateException("Two threads speak at once.");
        }
        for (ServiceMessage message : messages) {
            if (message instanceof ServiceMessage.Response answer && answers.put(answer.id(), answer) != null) {
                throw new IllegalStateException("Answered twice. id=" + answer.id());
            } else if (message instanceof ServiceMessage.SessionEvent happened) {
                events.add(happened.event());
            } else if (message instanceof ServiceMessage.ReleaseAccepted) {
                acceptedReleases.incrementAndGet();
            }
        }
        speakers.decrementAndGet();
    }

    @Override
    public long unsentBytes() {
        return 0;
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        ended.set(why);
    }

    boolean isEnded() {
        return ended.get() != null;
    }

    String whyEnded() {
        BackendUnavailableException why = ended.get();
        return why == null ? "" : String.valueOf(why.getMessage());
    }

    int acceptedReleases() {
        return acceptedReleases.get();
    }

    List<Event> events() {
        return events;
    }

    ServiceMessage.Response call(LongFunction<ServiceCall> call) {
        long id = ids.incrementAndGet();
        clientConnection.send(List.of(call.apply(id)));
        return awaited(id);
    }

    ServiceMessage.Response awaited(long id) {
        Await.until("the call is answered", () -> answers.containsKey(id) || isEnded());
        ServiceMessage.Response answer = answers.get(id);
        if (answer == null) {
            throw new IllegalStateException("The line ended.", ended.get());
        }
        return answer;
    }

    /** Sends calls together without waiting for answers; returns the number of the first. */
    long begin(List<LongFunction<ServiceCall>> calls) {
        long first = ids.get() + 1;
        clientConnection.send(
                calls.stream().map(call -> call.apply(ids.incrementAndGet())).toList());
        return first;
    }

    ServiceMessage.Response answer(Command command) {
        return call(id -> new ServiceCall.ExecuteCommand(id, command));
    }

    Reply execute(Command command) {
        ServiceMessage.Response answer = answer(command);
        if (answer instanceof ServiceMessage.Failed failed) {
            throw failed.why();
        }
        return ((ServiceMessage.CommandExecuted) answer).reply();
    }

    /** Returns why a call was denied, and fails if it was not. */
    String denied(Command command) {
        return denied(answer(command));
    }

    static String denied(ServiceMessage.Response answer) {
        if (answer instanceof ServiceMessage.Failed failed && failed.why() instanceof NotPermittedException why) {
            return String.valueOf(why.getMessage());
        }
        throw new AssertionError("It was not denied. answer=" + answer);
    }

    ServiceMessage.SessionResumed resume(String session) {
        return (ServiceMessage.SessionResumed) call(id -> new ServiceCall.ResumeSession(id, session));
    }

    ServiceMessage.Response inspect(String lock) {
        return call(id -> new ServiceCall.InspectLock(id, new LockName(lock)));
    }

    String document(String lock) {
        return ((ServiceMessage.LockInspected) inspect(lock)).document();
    }

    List<String> list(String prefix, String after, int limit) {
        ServiceMessage.NamesListed listed =
                (ServiceMessage.NamesListed) call(id -> new ServiceCall.ListNames(id, prefix, after, limit));
        return listed.names().stream().map(LockName::value).toList();
    }

    Reply open(String session) {
        return execute(new Command.OpenSession(session, "tests", LEASE));
    }

    RequestId request(String session) {
        return new RequestId(session, requests.incrementAndGet(), 0);
    }

    Command.Acquire acquire(String session, long claim, String lock) {
        return acquire(session, claim, lock, Demand.exclusive());
    }

    Command.Acquire acquire(String session, long claim, String lock, Demand demand) {
        return acquire(session, Claim.of(new ClaimId(session, claim), demand, ClaimOrigin.NONE), lock);
    }

    Command.Acquire acquire(String session, Claim claim, String lock) {
        return new Command.Acquire(request(session), new LockName(lock), claim, true);
    }

    Command.Acquire together(String session, long claim, String lock, String... others) {
        List<LockName> names = List.of(others).stream().map(LockName::new).toList();
        return acquire(
                session, new Claim(new ClaimId(session, claim), Demand.exclusive(), ClaimOrigin.NONE, "", names), lock);
    }

    static Demand shared() {
        return Demand.of(LockMode.SHARED);
    }

    @Override
    public void close() {
        clientConnection.close();
    }
}
