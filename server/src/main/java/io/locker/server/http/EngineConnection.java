package io.locker.server.http;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
import io.locker.server.engine.SerialQueue;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the engine that many requests share. Calls are sent in the order in which they are made. Responses
 * and events are delivered on the caller's event loop, in the order in which the engine produced them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the caller receives every outcome
final class EngineConnection implements MessageSink {
    private final Duration replyTimeout;
    private final Map<Long, PendingCall> asked = new ConcurrentHashMap<>();
    private final ClaimRequests claims = new ClaimRequests(this);
    private final Map<String, Set<SessionListener>> sessions = new ConcurrentHashMap<>();
    private final SerialQueue<PendingCall> outgoing = new SerialQueue<>(this::number, this::send);
    private final List<ServiceCall> batch = new ArrayList<>();
    private final Consumer<EngineConnection> whenOver;
    private final AtomicLong unhandled = new AtomicLong();
    private long calls;
    private volatile @Nullable ClientConnection clientConnection;
    private volatile @Nullable EngineUnavailableException over;

    /** A call that awaits its response. */
    private record PendingCall(
            EventExecutor loop, LongFunction<ServiceCall> call, CompletableFuture<ServiceMessage.Response> answer) {
        void tell(ServiceMessage.Response message) {
            loop.execute(() -> {
                if (message instanceof ServiceMessage.Failed failed) {
                    answer.completeExceptionally(failed.why());
                } else {
                    answer.complete(message);
                }
            });
        }

        void fail(RuntimeException why) {
            loop.execute(() -> answer.completeExceptionally(why));
        }
    }

    /**
     * Creates an unopened connection.
     *
     * @param replyTimeout the maximum wait for a response
     * @param whenOver called once when the connection has ended
     */
    EngineConnection(Duration replyTimeout, Consumer<EngineConnection> whenOver) {
        this.replyTimeout = replyTimeout;
        this.whenOver = whenOver;
    }

    /** Opens the connection; may block for a moment. */
    void open(ConnectionAcceptor acceptor) {
        clientConnection = acceptor.connect(this);
    }

    boolean isOver() {
        return over != null;
    }

    /** Returns whether no caller is waiting for anything on this connection. */
    boolean isIdle() {
        return asked.isEmpty() && outgoing.isEmpty() && claims.isEmpty() && sessions.isEmpty();
    }

    /** Executes a command. */
    CompletableFuture<ServiceMessage.CommandExecuted> execute(EventExecutor loop, Command command) {
        return ask(loop, id -> new ServiceCall.ExecuteCommand(id, command), true)
                .thenApply(ServiceMessage.CommandExecuted.class::cast);
    }

    /** Executes a command, and returns only its reply. */
    CompletableFuture<Reply> reply(EventExecutor loop, Command command) {
        return execute(loop, command).thenApply(ServiceMessage.CommandExecuted::reply);
    }

    /** Requests a session's state, and subscribes this connection to its events. */
    CompletableFuture<ServiceMessage.SessionResumed> resume(EventExecutor loop, String session) {
        return ask(loop, id -> new ServiceCall.ResumeSession(id, session), false)
                .thenApply(ServiceMessage.SessionResumed.class::cast);
    }

    /** Sends a call. */
    CompletableFuture<ServiceMessage.Response> ask(
            EventExecutor loop, LongFunction<ServiceCall> call, boolean mayChange) {
        PendingCall one = queue(loop, call, mayChange);
        outgoing.work();
        return one.answer();
    }

    /** Queues a command without calling the engine, so the caller may hold a lock. {@link #flush} sends it. */
    CompletableFuture<ServiceMessage.CommandExecuted> queue(EventExecutor loop, Command command) {
        return queue(loop, id -> new ServiceCall.ExecuteCommand(id, command), true)
                .answer()
                .thenApply(ServiceMessage.CommandExecuted.class::cast);
    }

    private PendingCall queue(EventExecutor loop, LongFunction<ServiceCall> call, boolean mayChange) {
        CompletableFuture<ServiceMessage.Response> answer = new CompletableFuture<>();
        PendingCall one = new PendingCall(loop, call, answer);
        ScheduledFuture<?> late =
                loop.schedule(() -> late(answer, mayChange), replyTimeout.toMillis(), TimeUnit.MILLISECONDS);
        answer.whenComplete((message, failure) -> late.cancel(false));
        outgoing.add(one);
        return one;
    }

    private static void late(CompletableFuture<ServiceMessage.Response> answer, boolean mayChange) {
        answer.completeExceptionally(
                mayChange
                        ? new OutcomeUnknownException("The node did not respond in time.", null)
                        : new BackendUnavailableException("The node did not respond in time.", null));
    }

    private void number(PendingCall one) {
        calls++;
        asked.put(calls, one);
        batch.add(one.call().apply(calls));
    }

    private void send() {
        List<ServiceCall> said = List.copyOf(batch);
        batch.clear();
        ClientConnection to = clientConnection;
        if (over == null && to != null) {
            to.send(said);
        }
        failAllIfOver();
    }

    /** Sends the queued calls. */
    void flush() {
        outgoing.work();
    }

    /** Returns the open requests for claims. */
    ClaimRequests claims() {
        return claims;
    }

    /** Adds a listener for the events of a session, which may have several. */
    void listen(String session, SessionListener listener) {
        sessions.compute(session, (key, present) -> {
            Set<SessionListener> listeners = present == null ? ConcurrentHashMap.newKeySet() : present;
            listeners.add(listener);
            return listeners;
        });
        EngineUnavailableException why = over;
        if (why != null) {
            listener.loop().execute(() -> listener.ended(why));
        }
    }

    /** Removes a session's listener. */
    void leave(String session, SessionListener listener) {
        sessions.computeIfPresent(session, (key, listeners) -> {
            listeners.remove(listener);
            return listeners.isEmpty() ? null : listeners;
        });
    }

    @Override
    public void deliver(List<ServiceMessage> messages) {
        for (ServiceMessage message : messages) {
            switch (message) {
                case ServiceMessage.Response answer -> {
                    PendingCall one = asked.remove(answer.id());
                    if (one != null) {
                        tell(one, answer);
                    }
                }
                case ServiceMessage.SessionEvent happened -> happened(happened.event());
                case ServiceMessage.ReleaseAccepted _ -> {}
            }
        }
    }

    private void tell(PendingCall one, ServiceMessage.Response answer) {
        one.tell(answer);
        if (answer instanceof ServiceMessage.LockInspected inspected) {
            int size = inspected.document().length();
            unhandled.addAndGet(size);
            one.loop().execute(() -> unhandled.addAndGet(-size));
        }
    }

    private void happened(Event event) {
        for (SessionListener listener : sessions.getOrDefault(event.session(), Set.of())) {
            listener.loop().execute(() -> listener.happened(event));
        }
    }

    /** Returns the size of the inspections that wait for an event loop. After that, each request has its own limit. */
    @Override
    public long unsentBytes() {
        return unhandled.get();
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        end(new EngineUnavailableException(String.valueOf(why.getMessage()), leader));
    }

    private void end(EngineUnavailableException why) {
        over = why;
        whenOver.accept(this);
        failAllIfOver();
        sessions.values()
                .forEach(listeners ->
                        listeners.forEach(listener -> listener.loop().execute(() -> listener.ended(why))));
    }

    private void failAllIfOver() {
        EngineUnavailableException why = over;
        if (why != null) {
            List.copyOf(asked.keySet()).forEach(id -> {
                PendingCall one = asked.remove(id);
                if (one != null) {
                    one.fail(why);
                }
            });
        }
    }

    /** Closes the connection from the HTTP side. */
    void close() {
        ClientConnection open = clientConnection;
        if (open != null) {
            open.close();
        }
        end(new EngineUnavailableException("The node is being stopped.", Optional.empty()));
    }
}
