package io.locker.server;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.engine.ServerEngine;
import io.locker.server.engine.ServerStatus;
import io.locker.server.log.LogException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Polls the node twice a second on a dedicated thread, to update gRPC health, the event log and the metrics. */
final class NodeMonitor implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(NodeMonitor.class.getName());
    private static final long PERIOD_MILLIS = 500;
    private static final long STARTING_PERIOD_MILLIS = 20;

    private final ServerEngine engine;
    private final ClientEndpoints endpoints;
    private final NodeMetrics metrics;
    private final ClusterEventLog events;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final ScheduledThreadPoolExecutor executor =
            new ScheduledThreadPoolExecutor(1, NodeMonitor::daemon, new ThreadPoolExecutor.DiscardPolicy());

    /** Starts polling. */
    NodeMonitor(ServerEngine engine, ClientEndpoints endpoints, NodeMetrics metrics, ServerConfig.Cluster cluster) {
        events = new ClusterEventLog(
                LOG::log, cluster.founded() && cluster.nodes().size() == 1);
        this.engine = engine;
        this.endpoints = endpoints;
        this.metrics = metrics;
        engine.recordWaitsTo(metrics::waitEnded);
        engine.observe(metrics);
        var _ = executor.scheduleWithFixedDelay(this::poll, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        var _ = engine.leaderFound().thenRunAsync(this::pollUntilReady, executor);
        var _ = engine.failure().thenAccept(ready::completeExceptionally);
    }

    /** Returns a future that completes when the node is first ready, and fails if the node stops before that. */
    CompletableFuture<Void> ready() {
        return ready.copy();
    }

    private void pollUntilReady() {
        if (engine.status().isReady()) {
            poll();
        } else if (!ready.isDone()) {
            var _ = executor.schedule(this::pollUntilReady, STARTING_PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static Thread daemon(Runnable task) {
        return DaemonThreads.create("locker-monitor", task);
    }

    private void poll() {
        try {
            ServerStatus status = engine.status();
            endpoints.reportHealth(status.isReady());
            events.observe(status.log(), engine.log().respondingMembers());
            metrics.sample(engine.scanTable(), events.unreachable());
            if (status.isReady()) {
                ready.complete(null);
            }
        } catch (RuntimeException | Error e) {
            // Otherwise the executor would swallow the exception and stop polling.
            if (!executor.isShutdown()) {
                LOG.log(System.Logger.Level.WARNING, "Could not update health and metrics.", e);
            }
        }
    }

    @Override
    public void close() {
        executor.shutdown();
        ready.completeExceptionally(new LogException("This node was closed before it was ready.", null));
    }
}
