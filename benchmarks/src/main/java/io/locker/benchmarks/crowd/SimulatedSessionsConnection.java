package io.locker.benchmarks.crowd;

import io.locker.api.BackendUnavailableException;
import io.locker.remote.RemoteBackendProvider;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.Response;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** One connection to a node that speaks for many sessions. */
final class SimulatedSessionsConnection implements ServiceConnector.ServiceListener, AutoCloseable {
    /** Half of it is for how long the node may say nothing; its memory is collected for seconds where it is counted. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int PATIENCE_SECONDS = 300;
    /** So many calls are on their way at most. */
    private static final int MOST_UNANSWERED = 1_000;

    private final ServiceConnector service;
    private final ServiceConnector.ServiceConnection connection;
    private final Consumer<Event> events;
    private final ReentrantLock sending = new ReentrantLock();
    private final Map<Long, Consumer<Response>> waiting = new ConcurrentHashMap<>();
    private final Semaphore room = new Semaphore(MOST_UNANSWERED);
    private final AtomicLong words = new AtomicLong();
    private final CompletableFuture<Throwable> over = new CompletableFuture<>();
    private long calls;

    private SimulatedSessionsConnection(ServiceConnector service, Consumer<Event> events) {
        this.service = service;
        this.events = events;
        connection = service.connect(this);
    }

    /** Opens a connection; what happens to its sessions is told on a thread that must not be held up. */
    static SimulatedSessionsConnection open(String address, Consumer<Event> events) {
        OpenRequest request = new OpenRequest(BackendUri.parse("locker://" + address), TIMEOUT, TimeSource.system());
        return new SimulatedSessionsConnection((ServiceConnector) new RemoteBackendProvider().open(request), events);
    }

    /** Sends calls together, once there is room for them. */
    void send(List<LongFunction<ServiceCall>> makings, Consumer<Response> answered) {
        room.acquireUninterruptibly(makings.size());
        checkOpen();
        sending.lock();
        try {
            List<ServiceCall> made = new ArrayList<>(makings.size());
            for (LongFunction<ServiceCall> making : makings) {
                calls++;
                waiting.put(calls, answered);
                made.add(making.apply(calls));
            }
            connection.send(made);
        } finally {
            sending.unlock();
        }
    }

    /** Sends one call and waits for its answer. */
    Response ask(LongFunction<ServiceCall> making) throws Exception {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        send(List.of(making), answer::complete);
        return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Has a command carried out and waits for the reply. */
    Reply carry(Command command) throws Exception {
        return begin(command).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Has a command carried out; the reply comes later. */
    CompletableFuture<Reply> begin(Command command) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        send(List.of(id -> new ServiceCall.ExecuteCommand(id, command)), answer -> {
            if (answer instanceof ServiceMessage.CommandExecuted replied) {
                reply.complete(replied.reply());
            } else {
                reply.completeExceptionally(new IllegalStateException("The call failed. answer=" + answer));
            }
        });
        return reply;
    }

    /** Waits until everything is answered. */
    void settle() {
        room.acquireUninterruptibly(MOST_UNANSWERED);
        room.release(MOST_UNANSWERED);
        checkOpen();
    }

    private void checkOpen() {
        if (over.isDone()) {
            throw new IllegalStateException("The line ended.", over.join());
        }
    }

    /** Returns how many words the node has said on this connection: answers and events. */
    long words() {
        return words.get();
    }

    @Override
    public void heard(List<ServiceMessage> said) {
        words.addAndGet(said.size());
        for (ServiceMessage word : said) {
            switch (word) {
                case Response answer -> {
                    Consumer<Response> answered = waiting.remove(answer.id());
                    if (answered != null) {
                        answered.accept(answer);
                        room.release();
                    }
                }
                case ServiceMessage.SessionEvent happened -> events.accept(happened.event());
                case ServiceMessage.ReleaseAccepted _ -> {}
            }
        }
    }

    @Override
    public void ended(BackendUnavailableException why) {
        over.complete(why);
        room.release(MOST_UNANSWERED); // whoever waits for room finds out
    }

    @Override
    public void close() {
        connection.close();
        service.close();
    }
}
