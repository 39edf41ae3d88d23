package io.locker.testkit.service;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.service.ServiceConnector;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.TimeSource;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.SessionView;
import io.locker.statemachine.LockView;
import io.locker.statemachine.StateMachineLimits;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * An in-process lock service for tests, with a single-threaded lock table and connections that support fault injection.
 * All state is kept in memory.
 *
 * <p>Heartbeats are answered without applying a command. A session expires after it has been inactive for its whole
 * lease, measured on the given clock. Sessions are not tied to connections.
 */
public final class MemoryService implements AutoCloseable {
    private static final Capabilities CAPABILITIES = Capabilities.ofMachine(Set.of(Capability.STORE_TIME));

    private final LinkedBlockingQueue<Runnable> work = new LinkedBlockingQueue<>();
    private final MemoryServiceEngine table;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean unreachable;

    /**
     * Starts a service with an empty table.
     *
     * @param time the clock that measures session leases
     */
    public MemoryService(TimeSource time) {
        this(time, StateMachineLimits.defaults());
    }

    /**
     * Starts a service with an empty table and the given limits.
     *
     * @param time the clock that measures session leases
     * @param limits the limits of the lock table
     */
    public MemoryService(TimeSource time, StateMachineLimits limits) {
        table = new MemoryServiceEngine(time, limits, this::post);
        Thread loop = new Thread(this::work, "locker-direct-service");
        loop.setDaemon(true);
        loop.start();
    }

    private void work() {
        try {
            while (!closed.get()) {
                work.take().run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Has something done on the thread of the table. */
    void post(Runnable task) {
        work.add(task);
    }

    private <T> T ask(Function<MemoryServiceEngine, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        post(() -> {
            try {
                answer.complete(question.apply(table));
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer.join();
    }

    private void change(Runnable act) {
        ask(same -> {
            act.run();
            return true;
        });
    }

    /**
     * Returns a connector for a new client.
     *
     * @return the connector; closing it ends only this client's connections
     */
    public ServiceConnector open() {
        return new Client();
    }

    /** The service as one client has it. */
    private final class Client implements ServiceConnector {
        private final AtomicBoolean over = new AtomicBoolean();
        private final Set<MemoryServiceConnection> connections = ConcurrentHashMap.newKeySet();

        @Override
        public ServiceConnection connect(ServiceListener listener) {
            if (over.get() || closed.get() || unreachable) {
                throw new BackendUnavailableException("The service cannot be reached.", null);
            }
            MemoryServiceConnection connection = new MemoryServiceConnection(listener, table, MemoryService.this::post);
            connections.removeIf(MemoryServiceConnection::isOver);
            connections.add(connection);
            post(() -> table.begins(connection));
            return connection;
        }

        @Override
        public Capabilities capabilities() {
            return CAPABILITIES;
        }

        @Override
        public void close() {
            over.set(true);
            connections.forEach(MemoryServiceConnection::close);
        }
    }

    /** Closes all connections; clients may reconnect immediately. */
    public void endConnections() {
        change(() -> table.endConnections("The test closed all connections."));
    }

    /**
     * Sets whether the service refuses new connections.
     *
     * @param gone true to refuse new connections
     */
    public void beUnreachable(boolean gone) {
        unreachable = gone;
    }

    /** Drops the next response: the call is executed, but its connection is closed. */
    public void dropWhatIsSaidNext() {
        change(table::dropNext);
    }

    /**
     * Sets whether outgoing messages are held back; calls are still executed, and the messages are sent afterwards.
     *
     * @param hold true to hold messages back
     */
    public void holdBack(boolean hold) {
        change(() -> table.holdBack(hold));
    }

    /**
     * Simulates a restart, which closes all connections and restarts the lease of every session, but keeps the state.
     */
    public void restart() {
        change(() -> {
            table.endConnections("The service was stopped.");
            table.giveTime();
        });
    }

    /** Begins a new term, as a new leader does, which restarts the lease of every session. */
    public void newTerm() {
        change(table::newTerm);
    }

    /**
     * Applies a function to the table, on the table's thread.
     *
     * @param question the function to apply
     * @param <T> the type of the result
     * @return the result, which must not be part of the table
     */
    public <T> T look(Function<LockTable, T> question) {
        return ask(one -> question.apply(one.table()));
    }

    /**
     * Returns the number of commands applied to the table, which excludes heartbeats.
     *
     * @return the number of commands
     */
    public long applied() {
        return ask(MemoryServiceEngine::applied);
    }

    /**
     * Returns the names of the locks that are not idle.
     *
     * @return the names of locks that are not idle
     */
    public List<LockName> locks() {
        return look(one -> one.locks().stream().map(LockView::name).toList());
    }

    /**
     * Returns the ids of the open sessions.
     *
     * @return the ids of the sessions that are open
     */
    public List<String> sessions() {
        return look(one -> one.sessions().stream().map(SessionView::session).toList());
    }

    /** Closes all connections and stops the table's thread. */
    @Override
    public void close() {
        if (closed.get()) {
            return;
        }
        change(() -> {
            table.endConnections("The service is closed.");
            closed.set(true);
        });
    }
}
