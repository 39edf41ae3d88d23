package io.locker.testkit.service;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.Response;
import io.locker.service.ServiceMessage.SessionEvent;
import io.locker.service.ServiceMessage.SessionResumed;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** A connection to a service on which a test sends individual calls, and which records the messages received. */
public final class ManualServiceClient implements ServiceListener, AutoCloseable {
    private static final AtomicLong SESSIONS = new AtomicLong(System.nanoTime());

    private final List<ServiceMessage> words = new CopyOnWriteArrayList<>();
    private final List<BackendUnavailableException> ends = new CopyOnWriteArrayList<>();
    private final List<String> sessions = new CopyOnWriteArrayList<>();
    private final AtomicLong calls = new AtomicLong();
    private final ServiceConnection connection;

    /**
     * Opens a connection.
     *
     * @param service the service
     */
    public ManualServiceClient(ServiceConnector service) {
        connection = service.connect(this);
    }

    /**
     * Returns a new, unique session id.
     *
     * @return the id
     */
    public static String newSession() {
        return "s" + SESSIONS.incrementAndGet();
    }

    /**
     * Creates a command that acquires a lock in exclusive mode, waiting if necessary.
     *
     * @param session the session
     * @param number the number of the request, and of the claim
     * @param lock the lock
     * @return the command
     */
    public static Command acquire(String session, long number, LockName lock) {
        Claim claim = Claim.of(new ClaimId(session, number), Demand.exclusive(), ClaimOrigin.NONE);
        return new Command.Acquire(new RequestId(session, number, 0), lock, claim, true);
    }

    /**
     * Creates a command that releases a hold.
     *
     * @param session the session
     * @param number the number of the request
     * @param claim the number of the claim
     * @return the command
     */
    public static Command release(String session, long number, long claim) {
        return new Command.Release(new RequestId(session, number, 0), new ClaimId(session, claim), 0);
    }

    @Override
    public void heard(List<ServiceMessage> said) {
        words.addAll(said);
    }

    @Override
    public void ended(BackendUnavailableException why) {
        ends.add(why);
    }

    /**
     * Returns the messages received so far.
     *
     * @return the messages, in order
     */
    public List<ServiceMessage> words() {
        return List.copyOf(words);
    }

    /**
     * Returns the events received for the sessions on this connection.
     *
     * @return all events so far, in order
     */
    public List<Event> events() {
        return words.stream()
                .filter(SessionEvent.class::isInstance)
                .map(word -> ((SessionEvent) word).event())
                .toList();
    }

    /**
     * Returns whether the connection has ended without being closed by the test.
     *
     * @return true if the end of the connection was reported
     */
    public boolean isOver() {
        return !ends.isEmpty();
    }

    /**
     * Sends a call without waiting for the response.
     *
     * @param call a function that creates the call from its id
     * @return the id
     */
    public long say(LongFunction<ServiceCall> call) {
        long id = calls.incrementAndGet();
        connection.send(List.of(call.apply(id)));
        return id;
    }

    /**
     * Sends a call and waits for the response.
     *
     * @param call a function that creates the call from its id
     * @return the response
     */
    public Response ask(LongFunction<ServiceCall> call) {
        long id = say(call);
        Await.until("a response to call " + id, () -> answer(id).isPresent());
        return answer(id).orElseThrow();
    }

    /**
     * Returns the response to a call.
     *
     * @param id the id of the call
     * @return the first response; empty if none has arrived yet
     */
    public Optional<Response> answer(long id) {
        return words.stream()
                .filter(Response.class::isInstance)
                .map(Response.class::cast)
                .filter(answer -> answer.id() == id)
                .findFirst();
    }

    /**
     * Executes a command and returns the reply.
     *
     * @param command the command
     * @return the reply of the lock table
     * @throws AssertionError if the command was not executed
     */
    public Reply carry(Command command) {
        Response answer = ask(id -> new ServiceCall.ExecuteCommand(id, command));
        if (answer instanceof CommandExecuted replied) {
            return replied.reply();
        }
        throw new AssertionError("The command was not executed. command=" + command + " answer=" + answer);
    }

    /**
     * Opens a new session.
     *
     * @param lease how long the session lives without a heartbeat
     * @return the id of the session
     */
    public String open(Duration lease) {
        String session = newSession();
        Reply reply = carry(new Command.OpenSession(session, "test", lease.toNanos() / 1_000));
        if (!(reply instanceof Reply.Done)) {
            throw new AssertionError("The session was not opened. reply=" + reply);
        }
        sessions.add(session);
        return session;
    }

    /**
     * Returns the sessions that were opened on this connection.
     *
     * @return the ids of the sessions, including those that have ended
     */
    public List<String> sessions() {
        return List.copyOf(sessions);
    }

    /**
     * Resumes a session on this connection.
     *
     * @param session the session
     * @return the response
     */
    public SessionResumed resume(String session) {
        return (SessionResumed) ask(id -> new ServiceCall.ResumeSession(id, session));
    }

    /**
     * Inspects a lock.
     *
     * @param lock its name
     * @return the response
     */
    public LockInspected look(LockName lock) {
        return (LockInspected) ask(id -> new ServiceCall.InspectLock(id, lock));
    }

    /** Closes the connection. */
    @Override
    public void close() {
        connection.close();
    }
}
