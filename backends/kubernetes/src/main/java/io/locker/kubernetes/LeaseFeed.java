package io.locker.kubernetes;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.ChangeFeed;
import io.locker.spi.TimeSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Watches the Leases that carry a subscriber's label, with one thread and one connection for each subscription.
 *
 * <p>When a watch ends for any reason, including the status 410, the next one starts afresh and reports a gap. So the
 * feed needs no history on the server.
 *
 * <p>Each session watches only its own label, so a client hears nothing of other locks. An event has the Lease as etcd
 * has committed it. The first events of a watch may be old, because they come from the server's cache.
 *
 * <p>A watch lasts two minutes, which bounds the time for which a silently dropped one goes unnoticed.
 */
final class LeaseFeed implements ChangeFeed {
    /** The server ends each watch after this time, which also reveals a connection that has died silently. */
    private static final Duration WATCH_LIFE = Duration.ofMinutes(2);

    /** How long the server may take to start a watch, and to end it. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final long MIN_DELAY = Duration.ofMillis(250).toNanos();
    private static final Duration MAX_DELAY = Duration.ofSeconds(10);
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(10);

    private final ApiClient api;
    private final LeaseLayout layout;
    private final ApiErrors errors;
    private final TimeSource time;
    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    LeaseFeed(ApiClient api, LeaseLayout layout, ApiErrors errors, TimeSource time) {
        this.api = api;
        this.layout = layout;
        this.errors = errors;
        this.time = time;
    }

    @Override
    public Subscription subscribe(String subscriber, Listener listener) {
        Watch watch = new Watch(layout.watch(subscriber, WATCH_LIFE.toSeconds()), listener);
        watches.add(watch);
        if (!isClosed) {
            DaemonThreads.start("locker-kubernetes-watch", watch::run);
        }
        return watch;
    }

    void close() {
        isClosed = true;
        watches.forEach(Watch::close);
    }

    private final class Watch implements Subscription {
        private final ApiRequest request;
        private final Listener listener;
        private volatile boolean isEnded;
        private volatile CompletableFuture<Boolean> pause = new CompletableFuture<>();
        private volatile @Nullable Exchange exchange;
        private long delay = MIN_DELAY;
        private boolean hasWarned;

        Watch(ApiRequest request, Listener listener) {
            this.request = request;
            this.listener = listener;
        }

        private void run() {
            while (!isEnded) {
                long wanted = attempt().toNanos();
                pause = new CompletableFuture<>();
                if (!isEnded) {
                    time.await(time.nanos() + Math.max(wanted, delay), pause);
                }
                delay = Math.min(2 * delay, MAX_DELAY.toNanos());
            }
        }

        /** Runs one watch to its end, and returns the least pause before the next. */
        private Duration attempt() {
            try (Exchange open = newExchange()) {
                exchange = open;
                if (isEnded) {
                    return Duration.ZERO;
                }
                TimeSource.Timer timer = closeAfter(PATIENCE, open);
                try {
                    ApiResponse response = api.watch(open);
                    if (response.status() != 200) {
                        return pauseAfter(response);
                    }
                    errors.check(request, response);
                    timer.cancel();
                    timer = closeAfter(WATCH_LIFE.plus(PATIENCE), open);
                    follow(open.events());
                } finally {
                    timer.cancel();
                    api.closeIfRetired(open.login());
                }
            } catch (IOException | LockException outage) {
                // The client's requests report it, and its waiters poll meanwhile.
            }
            return Duration.ZERO;
        }

        private Exchange newExchange() {
            LoginSource.Login login = api.login();
            return new Exchange(request, login, login.token(), () -> {});
        }

        private TimeSource.Timer closeAfter(Duration limit, Exchange open) {
            return time.at(time.nanos() + limit.toNanos(), open::close);
        }

        private Duration pauseAfter(ApiResponse response) {
            boolean isUnready = errors.isFirstDenial(request, response)
                    && api.readiness(api.login(), PATIENCE).isUnready();
            LockException failure = errors.of(request, response, isUnready);
            boolean isRefusal = failure instanceof NotPermittedException
                    || (failure instanceof BackendUnavailableException unavailable && !unavailable.mayPass());
            // After a 401, the next heartbeat renews the credentials, or reports their refusal.
            if (!isRefusal || response.status() == 401) {
                return response.pause();
            }
            if (!hasWarned) {
                hasWarned = true;
                System.getLogger(LeaseFeed.class.getName())
                        .log(
                                Level.WARNING,
                                "The client cannot watch, so its waiters only poll. " + failure.getMessage());
            }
            return PAUSE_AFTER_REFUSAL;
        }

        private void follow(BufferedReader events) throws IOException {
            long start = time.nanos();
            hasWarned = false;
            listener.gap();
            try {
                for (String line = events.readLine(); line != null && !isEnded; line = events.readLine()) {
                    Node event = Node.ofJson(line);
                    switch (event.text("type")) {
                        case "ADDED", "MODIFIED" ->
                            layout.item(event.get("object")).ifPresent(listener::written);
                        case "DELETED", "BOOKMARK" -> {}
                        default -> {
                            return;
                        }
                    }
                }
            } finally {
                // A server that ends each watch at once is failing too.
                if (time.nanos() - start > MAX_DELAY.toNanos()) {
                    delay = MIN_DELAY;
                }
            }
        }

        @Override
        public void close() {
            isEnded = true;
            watches.remove(this);
            pause.complete(true);
            Exchange open = exchange;
            if (open != null) {
                open.close();
            }
        }
    }
}
