package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceMessage;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A service backed by nodes in this process. Each connection goes to the node that currently serves. */
public final class InProcessService implements ServiceConnector {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Capabilities CAPABILITIES = Capabilities.ofMachine(Set.of(Capability.STORE_TIME));

    private final Supplier<List<ServerEngine>> nodes;
    private final Set<InProcessConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Replaces the network: a node's messages arrive on a thread other than its own. */
    private final ExecutorService network = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "in-process-network");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Creates a service.
     *
     * @param nodes supplies the running nodes
     */
    public InProcessService(Supplier<List<ServerEngine>> nodes) {
        this.nodes = nodes;
    }

    @Override
    public ServiceConnection connect(ServiceListener listener) {
        long giveUp = System.nanoTime() + PATIENCE.toNanos();
        while (!closed.get() && System.nanoTime() - giveUp < 0) {
            for (ServerEngine node : nodes.get()) {
                InProcessConnection connection = new InProcessConnection(listener);
                try {
                    connection.open(node);
                    connections.removeIf(InProcessConnection::isOver);
                    connections.add(connection);
                    return connection;
                } catch (NotServingException | IllegalStateException e) {
                    // try the next node, or this one again later
                }
            }
            Await.letPass(Duration.ofMillis(10));
        }
        throw new BackendUnavailableException("No node serves.", null);
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    @Override
    public void close() {
        closed.set(true);
        connections.forEach(InProcessConnection::close);
        network.shutdown();
    }

    /** A connection without a network. */
    private final class InProcessConnection implements ServiceConnection, MessageSink {
        private final ServiceListener listener;
        private final AtomicBoolean over = new AtomicBoolean();
        private volatile Optional<ClientConnection> clientConnection = Optional.empty();

        InProcessConnection(ServiceListener listener) {
            this.listener = listener;
        }

        void open(ServerEngine node) {
            clientConnection = Optional.of(node.connect(this));
        }

        boolean isOver() {
            return over.get();
        }

        @Override
        public void send(List<ServiceCall> calls) {
            clientConnection.ifPresent(present -> present.send(calls));
        }

        @Override
        public void deliver(List<ServiceMessage> messages) {
            deliver(() -> listener.heard(messages));
        }

        @Override
        public long unsentBytes() {
            return 0;
        }

        @Override
        public void end(BackendUnavailableException why, Optional<String> leader) {
            deliver(() -> {
                over.set(true);
                listener.ended(why);
            });
        }

        private void deliver(Runnable what) {
            try {
                network.execute(() -> {
                    if (!over.get()) {
                        what.run();
                    }
                });
            } catch (RejectedExecutionException e) {
                // The client has closed, which must not fail the thread of the node.
            }
        }

        @Override
        public void close() {
            over.set(true);
            clientConnection.ifPresent(ClientConnection::close);
        }
    }
}
