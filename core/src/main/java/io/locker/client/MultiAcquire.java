package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.driver.ClientContext;
import io.locker.driver.LockInfoFactory;
import io.locker.hold.BatchRelease;
import io.locker.hold.ClaimWaits;
import io.locker.hold.ClientHold;
import io.locker.hold.LockFailureTranslator;
import io.locker.hold.LostGrantReleases;
import io.locker.internal.holding.MultiLockTerms;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.protocol.MultiLockProgress;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link MultiLockProgress} on real threads.
 *
 * <p>The work is a series of steps. Each begins its requests, and returns the event after which the next step runs. So
 * the steps never overlap, and need no mutex. A blocking caller runs the steps and sends their requests itself.
 * Otherwise, and after an interrupt, a thread of the client runs them, and leaves the I/O to others.
 */
final class MultiAcquire {
    private final ClientContext client;
    private final TimeSource time;
    private final Acquirer acquirer;
    private final AcquireParameters request;
    private final List<LockName> names;
    private final MultiLockTerms terms;
    private final AcquireOptions ofPart;
    private final long startedAt;
    private final MultiLockProgress progress;
    private final List<ClientHold> held = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Optional<List<ClientHold>>> done = new CompletableFuture<>();
    private Step next = this::begin;
    private boolean inBackground;
    private MultiLockTerms.Trace trace = Supplier::get;
    private CompletableFuture<Boolean> waitEnded = new CompletableFuture<>();

    /** The latest attempt for the smallest name that is lacking. */
    private volatile @Nullable AcquireAttempt lacking;

    /** The attempts whose holds, if any, are not in {@link #held} yet. */
    private volatile List<AcquireAttempt> underWay = List.of();

    private volatile boolean cancelled;

    @FunctionalInterface
    private interface Step {
        /** Returns an event that never fails. */
        CompletableFuture<?> run();
    }

    /** Creates an acquire of distinct, sorted names. The request is that for the first of them. */
    MultiAcquire(
            ClientContext client,
            Acquirer acquirer,
            AcquireParameters request,
            List<LockName> names,
            MultiLockTerms terms) {
        this.client = client;
        time = client.time();
        this.acquirer = acquirer;
        this.request = request;
        this.names = names;
        this.terms = terms;
        AcquireOptions options = request.options();
        ofPart = AcquireOptions.defaults() // without hold times, which count from the grant of the whole
                .lease(client.leaseOf(options))
                .leaseLengthensPause(options.leaseLengthensPause())
                .waitOutPause(options.waitOutPause())
                .waiting(options.waiting())
                .purpose(options.purpose())
                .actor(options.actor())
                .nameTemplate(options.nameTemplate());
        startedAt = time.nanos();
        progress = acquirer.progressFor(names.size());
    }

    // Running the steps.

    /** Returns the holds, or empty if a lock was not granted in time. An interrupt gives back what is held. */
    Optional<List<ClientHold>> await() throws InterruptedException {
        for (CompletableFuture<?> event = advance(); !done.isDone(); event = advance()) {
            try {
                if (Thread.interrupted()) {
                    throw new InterruptedException("The thread was interrupted while it acquired a multi-lock.");
                }
                ClaimWaits.await(event, client.threads(), this::seen);
            } catch (InterruptedException e) {
                cancel();
                inBackground = true;
                advanceAfter(event);
                time.await(time.nanos() + AcquireAttempt.GRACE, done);
                throw e;
            } catch (ExecutionException e) {
                throw new IllegalStateException("Internal error: an event of a multi-lock failed.", e);
            }
        }
        return result();
    }

    /** Does the same uninterruptibly, for a try. */
    Optional<List<ClientHold>> join() {
        for (CompletableFuture<?> event = advance(); !done.isDone(); event = advance()) {
            event.join();
        }
        return result();
    }

    private Optional<List<ClientHold>> result() {
        try {
            return done.join();
        } catch (CompletionException e) {
            throw LockFailureTranslator.of(request.name(), e.getCause());
        }
    }

    /** Begins without I/O, and returns a future that must not reach the program. */
    CompletableFuture<Optional<List<ClientHold>>> startInBackground(MultiLockTerms.Trace ofCaller) {
        trace = ofCaller;
        inBackground = true;
        advanceAfter(advance());
        return done;
    }

    private void advanceAfter(CompletableFuture<?> event) {
        if (!done.isDone()) {
            CompletableFuture<?> _ = event.thenRunAsync(
                    () -> advanceAfter(advance()), client.threads().multiLockSteps());
        }
    }

    private CompletableFuture<?> advance() {
        try {
            return trace.call(next::run);
        } catch (RuntimeException failure) {
            waitEnded.complete(true);
            return giveUp(failure);
        }
    }

    private CompletableFuture<?> after(CompletableFuture<?> event, Step step) {
        next = step;
        return event;
    }

    /**
     * Ends an acquire whose holds the program has not received. It queues all releases and withdrawals before it
     * returns, so that they precede the caller's next claim. No I/O.
     */
    void cancel() {
        cancelled = true;
        for (AcquireAttempt attempt : underWay) {
            attempt.cancel();
            attempt.releaseUndelivered();
        }
        CompletableFuture<?> _ = BatchRelease.giveBack(client, List.copyOf(held), true);
    }

    private void register(List<AcquireAttempt> attempts) {
        underWay = attempts;
        if (cancelled) {
            attempts.forEach(AcquireAttempt::cancel);
        }
    }

    private LockInfo seen() {
        AcquireAttempt attempt = lacking;
        return attempt == null ? LockInfoFactory.unknown(request.name()) : attempt.seen();
    }

    /** Returns the exception for the lock that was not granted in time. May query the backend. */
    LockException timeout() {
        return Objects.requireNonNull(lacking).timeout();
    }

    // The steps.

    private CompletableFuture<?> begin() {
        client.requireOpen(request.name());
        request.requireSupport(client);
        acquirer.requireRoomFor(names, client.leaseOf(ofPart));
        return proceed();
    }

    private CompletableFuture<?> proceed() {
        underWay = List.of();
        if (cancelled) {
            throw new CancellationException(
                    "The acquire was cancelled. name=" + request.name().value());
        }
        if (progress.isComplete()) {
            return finish();
        }
        int tries = usefulTries();
        return tries < 2 ? waitForNext() : tryAhead(tries);
    }

    /** Stops before a name that this client has claimed, because the grants after it would have to be given back. */
    private int usefulTries() {
        if (!request.demand().isExclusive()) {
            return progress.tries();
        }
        return (int) names.subList(progress.held(), progress.held() + progress.tries()).stream()
                .takeWhile(name -> !acquirer.isClaimed(name))
                .count();
    }

    private long timeLeft() {
        return request.waits() ? Math.max(0, request.longestWait() - (time.nanos() - startedAt)) : 0;
    }

    private CompletableFuture<?> waitForNext() {
        boolean limited = request.longestWait() != AcquireParameters.UNLIMITED;
        AcquireOptions options = limited ? ofPart.waitAtMost(Duration.ofNanos(timeLeft())) : ofPart;
        AcquireAttempt attempt = acquirer.attempt(part(names.get(progress.held()), options, request.waitMode()));
        lacking = attempt;
        register(List.of(attempt));
        int smaller = progress.held();
        waitEnded = new CompletableFuture<>();
        terms.waits()
                .accept(new MultiLockTerms.Wait(
                        attempt.name(), () -> firstHolds(smaller), attempt.waiting(), waitEnded));
        if (inBackground) {
            acquirer.startInBackground(attempt);
        } else {
            attempt.start();
        }
        return after(attempt.ended(), () -> {
            waitEnded.complete(true);
            Optional<ClientHold> hold = attempt.join();
            if (hold.isEmpty()) {
                return giveUp(null);
            }
            held.add(hold.get());
            progress.onGranted();
            return proceed();
        });
    }

    private AcquireParameters part(LockName name, AcquireOptions options, WaitMode waitMode) {
        String template = terms.templates().get(name);
        return new AcquireParameters(
                name, request.demand(), template == null ? options : options.nameTemplate(template), waitMode);
    }

    private List<Hold> firstHolds(int count) {
        return List.<Hold>copyOf(held).stream().limit(count).toList();
    }

    private CompletableFuture<?> tryAhead(int count) {
        List<AcquireParameters> tries = names.subList(progress.held(), progress.held() + count).stream()
                .map(name -> part(name, ofPart, WaitMode.TRY))
                .toList();
        List<AcquireAttempt> attempts = tries.stream().map(acquirer::tentative).toList();
        register(attempts);
        TryBatch batch = new TryBatch(attempts);
        boolean isFirst = progress.held() == 0;
        Runnable send = () -> {
            batch.send(client::deadline);
            endWithWait(attempts, isFirst);
        };
        if (inBackground) {
            acquirer.starterOf(attempts).submit(client.threads()::sendBatch, send, OptionalLong.of(time.nanos()));
        } else {
            send.run();
        }
        return after(batch.ended(), () -> onTried(tries, attempts));
    }

    /**
     * Keeps a silent backend from stretching a short wait to the request timeout. The first request has that time, as
     * for a single lock, so that a slow backend can still grant free locks.
     */
    private void endWithWait(List<AcquireAttempt> tries, boolean isFirst) {
        long spare = client.requestTimeout().toNanos() - AcquireAttempt.GRACE - timeLeft();
        if (request.waits() && spare > 0 && !isFirst) {
            tries.forEach(attempt -> attempt.endAt(client.deadlineFrom(time.nanos() - spare)));
        }
    }

    /** Keeps the grants before the first name that is busy or has failed, and gives back those after it. */
    private CompletableFuture<?> onTried(List<AcquireParameters> tries, List<AcquireAttempt> attempts) {
        List<Optional<ClientHold>> results = attempts.stream()
                .map(attempt -> attempt.hasFailed() ? Optional.<ClientHold>empty() : attempt.join())
                .toList();
        results.forEach(result -> result.ifPresent(held::add));
        int granted = (int) results.stream().takeWhile(Optional::isPresent).count();
        for (int i = 0; i < granted; i++) {
            acquirer.report(tries.get(i), results.get(i).orElseThrow());
        }
        progress.onTried(tries.size(), granted);
        if (granted == tries.size()) {
            return proceed();
        }
        AcquireAttempt refused = attempts.get(granted);
        lacking = refused;
        if (!refused.hasFailed()) {
            if (progress.held() == 0) {
                acquirer.openingTries().onFirstNameBusy();
            }
            CompletableFuture<Boolean> confirmed = giveBackFrom(progress.held(), inBackground);
            return after(confirmed, () -> confirmed.join() || timeLeft() > 0 ? proceed() : giveUp(null));
        }
        if (timeLeft() == 0) {
            return giveUp(LockFailureTranslator.of(
                    refused.name(), refused.ended().join().orElseThrow()));
        }
        CompletableFuture<?> _ = giveBackFrom(progress.held(), true);
        return proceed(); // a wait retries the failure if it may pass, and otherwise reports it
    }

    private CompletableFuture<Boolean> giveBackFrom(int index, boolean withoutIo) {
        List<ClientHold> greater = held.subList(index, held.size());
        CompletableFuture<Boolean> confirmed = BatchRelease.giveBack(client, List.copyOf(greater), withoutIo);
        greater.clear();
        return confirmed;
    }

    /** A wait survives the loss of its session, but the locks that were taken before it do not. */
    private CompletableFuture<?> finish() {
        int lost = firstLost();
        if (lost >= 0) {
            return onLost(lost, lost);
        }
        long grantedAt = time.nanos();
        LostGrantReleases releases = new LostGrantReleases(client);
        List.copyOf(held).forEach(hold -> hold.countTimesFrom(grantedAt, request.options(), releases));
        lost = firstLost();
        if (lost < 0) {
            done.complete(Optional.of(List.copyOf(held)));
            return done;
        }
        Duration heldFor = Duration.ofNanos(time.nanos() - grantedAt);
        if (request.options()
                .maxHold()
                .filter(max -> max.compareTo(heldFor) <= 0)
                .isPresent()) {
            return giveUp(LockFailureTranslator.lostBeforeDelivery(held.get(lost))); // a retry could repeat for ever
        }
        return onLost(lost, 0); // no lock can be kept, because its hold times have begun
    }

    /** Keeps so many of the first locks and takes the others again, or fails if the call has no time left. */
    private CompletableFuture<?> onLost(int lost, int kept) {
        if (timeLeft() == 0) {
            return giveUp(LockFailureTranslator.lostBeforeDelivery(held.get(lost)));
        }
        progress.onLacking(kept);
        return after(giveBackFrom(kept, inBackground), this::proceed);
    }

    private int firstLost() {
        for (int i = 0; i < held.size(); i++) {
            if (!held.get(i).isValid()) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Gives back all locks. The caller does not wait for the responses of a backend that has just failed, and only
     * briefly if its wait has timed out.
     *
     * @param failure null if a lock was not granted in time
     */
    private CompletableFuture<?> giveUp(@Nullable RuntimeException failure) {
        Step end = () -> {
            boolean _ = failure == null ? done.complete(Optional.empty()) : done.completeExceptionally(failure);
            return done;
        };
        if (held.isEmpty()) {
            return end.run();
        }
        boolean isOutage = failure instanceof BackendUnavailableException || failure instanceof OutcomeUnknownException;
        boolean timedOut = failure == null && request.waits();
        CompletableFuture<Boolean> released = giveBackFrom(0, inBackground || isOutage || timedOut);
        if (timedOut) {
            CompletableFuture<Boolean> brief = released.copy();
            TimeSource.Timer timer = time.at(time.nanos() + AcquireAttempt.GRACE, () -> brief.complete(false));
            return after(brief.thenRun(timer::cancel), end);
        }
        return isOutage ? end.run() : after(released, end);
    }
}
