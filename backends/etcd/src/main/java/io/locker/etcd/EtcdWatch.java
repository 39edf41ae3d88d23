package io.locker.etcd;

import io.locker.api.BackendUnavailableException;
import io.locker.etcd.proto.WatchResponse;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Watches the key of one session for wake-ups.
 *
 * <p>When a stream ends for any reason, including a compaction, the next one begins at the current revision and reports
 * a gap, after which the client reads its locks again. So a watch needs no history. All state belongs to one thread.
 */
final class EtcdWatch {
    private static final long RETRY = TimeUnit.MILLISECONDS.toNanos(250);

    private final EtcdClient client;
    private final String key;
    private final WakeListener listener;
    private final Executor thread;
    private final TimeSource time;
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private CompletableFuture<?> stream = new CompletableFuture<>();
    private long heardRevision;
    private long dueRevision;
    private boolean stopped;

    EtcdWatch(EtcdClient client, String key, WakeListener listener, Executor thread, TimeSource time) {
        this.client = client;
        this.key = key;
        this.listener = listener;
        this.thread = thread;
        this.time = time;
    }

    /** Starts the watch, and waits until etcd confirms it. After the deadline, it keeps trying in the background. */
    void start(long deadline) {
        execute(this::connect);
        if (!time.await(deadline, started)) {
            started.complete(false);
        }
    }

    /**
     * Restarts a stream that has died silently: one that has not delivered the key's revision as of the previous call.
     */
    void restartIfBehind(long modRevision) {
        execute(() -> {
            if (heardRevision < dueRevision) {
                stream.cancel(true);
            }
            dueRevision = modRevision;
        });
    }

    void stop() {
        execute(() -> {
            stopped = true;
            stream.cancel(true);
        });
    }

    private void connect() {
        try {
            stream = client.watch(key, message -> execute(() -> receive(message)));
        } catch (BackendUnavailableException closed) {
            return;
        }
        CompletableFuture<?> _ = stream.whenComplete((response, failure) ->
                execute(() -> time.at(time.nanos() + RETRY, () -> execute(this::connect))));
    }

    private void receive(WatchResponse message) {
        if (message.getCanceled()) {
            stream.cancel(true);
            return;
        }
        heardRevision = Math.max(heardRevision, message.getHeader().getRevision());
        if (message.getCreated() && !started.complete(true)) {
            listener.gap();
        }
        for (WatchResponse.Event event : message.getEventsList()) {
            long revision = event.getKv().getModRevision();
            client.observeEvent(revision);
            EtcdWakeUp.deliver(event.getKv().getValue().toStringUtf8(), revision, listener);
        }
    }

    private void execute(Runnable task) {
        try {
            thread.execute(() -> {
                if (!stopped) {
                    task.run();
                }
            });
        } catch (RejectedExecutionException closed) {
            // The watch has been closed.
        }
    }
}
