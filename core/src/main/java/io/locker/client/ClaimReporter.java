package io.locker.client;

import io.locker.api.ClaimObserver;
import io.locker.api.LockException;
import io.locker.api.LockObserver;
import io.locker.api.Loss;
import io.locker.api.ObservedClaim;
import io.locker.driver.ClientContext;
import io.locker.hold.ClientHold;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports claims to the observers of a client. Events arise under the mutexes of drivers, so a separate thread delivers
 * them.
 *
 * <p>A slow exporter thus cannot delay the notice of a loss. Only the first call is on the caller's thread, which knows
 * the current trace. If observers fall far behind, all events of new claims are omitted, because dropping single events
 * would leave gauges wrong.
 */
final class ClaimReporter {
    private static final int LONGEST_BACKLOG = 100_000;

    private final ClientContext client;
    private final List<LockObserver> observers = new CopyOnWriteArrayList<>();
    private final AtomicInteger backlog = new AtomicInteger();
    private final AtomicBoolean warnedOfBacklog = new AtomicBoolean();
    private final AtomicBoolean warnedOfFailure = new AtomicBoolean();

    ClaimReporter(ClientContext client) {
        this.client = client;
    }

    void add(LockObserver observer) {
        observers.add(observer);
    }

    /** Whether to follow a new claim. Each is followed wholly or not at all, so that gauges stay right. */
    boolean accepts() {
        if (observers.isEmpty()) {
            return false;
        }
        if (backlog.get() >= LONGEST_BACKLOG) {
            warnOnce(warnedOfBacklog, "A lock observer is too slow, so some claims are not reported.", null);
            return false;
        }
        return true;
    }

    /** Announces a claim to the observers, on the calling thread. */
    Report begin(AcquireParameters target) {
        List<ClaimObserver> audience = new ArrayList<>();
        ObservedClaim claim = target.observed();
        for (LockObserver observer : observers) {
            runCatching(() -> audience.add(observer.claimed(claim)));
        }
        return new Report(target, audience);
    }

    /** Passes an event that belongs to no claim to the observers that exist now. */
    void notifyObservers(Consumer<LockObserver> event) {
        if (!observers.isEmpty()) {
            notifyObservers(List.copyOf(observers), event);
        }
    }

    /** Reports the further events of one claim. */
    final class Report {
        private final AcquireParameters target;
        private final List<ClaimObserver> audience;
        private final long askedAt = client.time().nanos();

        private Report(AcquireParameters target, List<ClaimObserver> audience) {
            this.target = target;
            this.audience = audience;
        }

        void retrying(LockException failure) {
            notifyObservers(audience, observer -> observer.retrying(failure));
        }

        void finished(Optional<ClientHold> hold, @Nullable Throwable failure) {
            if (failure == null && hold.isPresent()) {
                Keeping keeping = target.keeping();
                CompletableFuture<Optional<Loss.Reason>> outcome =
                        keeping == null ? hold.get().outcome() : Keeping.outcome(keeping.firstReturn(), hold.get());
                granted(outcome, askedAt, hold.get().token().handOver() > 0);
            } else {
                Duration waited = since(askedAt);
                notifyObservers(audience, observer -> observer.notGranted(waited, outcome(target, failure)));
            }
        }

        void granted(CompletableFuture<Optional<Loss.Reason>> outcome, long waitedSince, boolean handedOver) {
            Duration waited = since(waitedSince);
            long grantedAt = client.time().nanos();
            notifyObservers(audience, observer -> observer.granted(waited, handedOver));
            CompletableFuture<?> _ = outcome.thenAccept(loss -> {
                Duration held = since(grantedAt);
                notifyObservers(
                        audience, loss.isPresent() ? each -> each.lost(held, loss.get()) : each -> each.released(held));
            });
        }
    }

    private static ClaimObserver.Outcome outcome(AcquireParameters target, @Nullable Throwable failure) {
        if (failure == null) {
            return target.waits() ? ClaimObserver.Outcome.TIMEOUT : ClaimObserver.Outcome.BUSY;
        }
        return failure instanceof CancellationException ? ClaimObserver.Outcome.CANCELLED : ClaimObserver.Outcome.ERROR;
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(client.time().nanos() - nanos);
    }

    private <T> void notifyObservers(List<T> audience, Consumer<T> event) {
        backlog.incrementAndGet();
        client.threads().report(() -> {
            backlog.decrementAndGet();
            audience.forEach(observer -> runCatching(() -> event.accept(observer)));
        });
    }

    private void runCatching(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            warnOnce(warnedOfFailure, "A lock observer failed; further failures are not logged.", e);
        }
    }

    private void warnOnce(AtomicBoolean warned, String sentence, @Nullable Throwable cause) {
        if (warned.compareAndSet(false, true)) {
            client.threads()
                    .log(() -> System.getLogger(LockObserver.class.getName()).log(Level.WARNING, sentence, cause));
        }
    }
}
