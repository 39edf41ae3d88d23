package io.locker.election;

import io.locker.api.AcquireOptions;
import io.locker.api.Candidate;
import io.locker.api.CandidateObserver;
import io.locker.api.CandidateStatus;
import io.locker.api.Election;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import io.locker.api.LockObserver;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One candidate, which queues for the lock, leads, pauses and queues again until it leaves. Each step starts the next,
 * so only one runs at a time. Only a running body has a thread.
 *
 * <p>If a hand-over comes back to the old leader, it stays away for a request timeout, unless only the chosen candidate
 * had been waiting. Others may be between their release and their new claim.
 *
 * <p>A hand-over is a value attached to the lock. Any other candidate that gets the lock while the chosen one is
 * waiting releases it and queues again, once for each such value. That needs no clock, but it costs those candidates
 * their places.
 */
final class LockCandidate implements Candidate {
    /** A limited wait retries even if the backend has never been reached. */
    private static final Duration FOR_EVER = Duration.ofDays(3650);

    private static final Duration FAILURE_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final LockElection election;
    private final ElectionRuntime runtime;
    private final AcquireOptions options;
    private final Election.@Nullable Body body;
    private final TimeSource time;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    private final CompletableFuture<@Nullable Void> gone = new CompletableFuture<>();
    private final Set<Semaphore> awaitingLeadership = ConcurrentHashMap.newKeySet();
    private final LeadHistory history;

    /** Only the observers' thread uses it. */
    private final IdentityHashMap<LockObserver, CandidateObserver> audience = new IdentityHashMap<>(2);

    private volatile boolean leaving;
    private volatile Runnable abortStep = () -> {};
    private volatile TimeSource.Timer timer = () -> {};
    private volatile @Nullable HeldLeadership current;
    private volatile @Nullable Thread bodyThread;
    private int failures;

    /** The token of the last leader to whose successor this candidate has yielded. */
    private @Nullable FencingToken yieldedFor;

    /** The token with which this candidate last handed over, if others than the successor were waiting. */
    private volatile @Nullable FencingToken handedOver;

    /** Creates a candidate whose name is the purpose in {@code options}. */
    LockCandidate(LockElection election, AcquireOptions options, Election.@Nullable Body body) {
        this.election = election;
        this.options = options.waitAtMost(FOR_EVER);
        this.body = body;
        runtime = election.runtime();
        time = election.settings().time();
        history = new LeadHistory(election.settings());
    }

    LockCandidate start() {
        runtime.joined().add(this);
        report();
        campaign();
        return this;
    }

    private void campaign() {
        if (hasLeft()) {
            runtime.joined().remove(this);
            report();
            gone.complete(null);
            awaitingLeadership.forEach(Semaphore::release);
            return;
        }
        ElectionLocks.Turn turn;
        try {
            turn = runtime.locks().enqueue(election.name(), options);
        } catch (RuntimeException failure) {
            retry(failure);
            return;
        }
        onLeave(() -> runtime.candidates().execute(turn.withdraw()));
        watchForFailures(turn);
        var _ = turn.granted()
                .whenCompleteAsync(
                        (hold, failure) -> {
                            timer.cancel();
                            if (failure == null) {
                                onGranted(hold);
                            } else {
                                retry(failure);
                            }
                        },
                        runtime.candidates());
    }

    /** Sets how {@link #close()} ends the current step. */
    private void onLeave(Runnable abort) {
        abortStep = abort;
        if (hasLeft()) {
            abort.run();
        }
    }

    /** A claim retries through an outage without completing, so the candidate has to ask for the reason. */
    private void watchForFailures(ElectionLocks.Turn turn) {
        timer = time.at(time.nanos() + FAILURE_CHECK_INTERVAL.toNanos(), () -> {
            if (!turn.granted().isDone()) {
                turn.lastFailure().get().ifPresent(this::warn);
                watchForFailures(turn);
            }
        });
    }

    private void retry(Throwable failure) {
        if (++failures == 1) {
            campaign();
        } else {
            warn(failure);
            campaignAfter(RetryPolicy.PAUSE_AFTER_REFUSAL);
        }
    }

    private void warn(Throwable failure) {
        if (!hasLeft() && runtime.campaignWarnings().tryAcquire(time.nanos())) {
            DaemonThreads.start(
                    "locker-election-log",
                    () -> ElectionFailureLogger.warn(
                            "A candidate failed to run for election, and will retry. election=" + election.name()
                                    + " candidate="
                                    + name(),
                            failure));
        }
    }

    private void campaignAfter(Duration pause) {
        CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
        TimeSource.Timer end = time.at(time.nanos() + pause.toNanos(), () -> over.complete(null));
        onLeave(() -> over.complete(null));
        var _ = over.thenRun(end::cancel).thenRunAsync(this::campaign, runtime.candidates());
    }

    private void onGranted(Hold hold) {
        failures = 0;
        Optional<LeaderAttachment> handOver = LeaderAttachment.of(hold.attached())
                .filter(note -> note.passesBy(name()) && !note.token().equals(yieldedFor));
        if (handOver.isPresent() && mustYield(handOver.get())) {
            yieldTurn(hold, handOver.get().token());
            return;
        }
        HeldLeadership leadership = new HeldLeadership(election, hold);
        onLeave(() -> leadership.end(new LeadershipEnd(LeadershipEnd.Reason.LEFT, Optional.empty()), null));
        current = leadership;
        history.started();
        report();
        leadership.whenEnded(this::report);
        awaitingLeadership.forEach(Semaphore::release);
        Election.Body work = body;
        CompletableFuture<?> released = work == null
                ? leadership.runWithoutBody()
                : CompletableFuture.runAsync(() -> leadership.run(work), this::startBody);
        var _ = released.whenComplete((result, failure) -> {
            current = null;
            handedOver = leadership.wasHandedOverAmongOthers() ? leadership.token() : null;
            campaignAfter(history.ended(leadership.failure()));
            report();
        });
    }

    private void startBody(Runnable task) {
        Thread thread = DaemonThreads.create("locker-candidate", task);
        thread.setContextClassLoader(classLoader);
        bodyThread = thread;
        thread.start();
    }

    /** A candidate that yielded to a successor who has left would only lose its place to those behind it. */
    private boolean mustYield(LeaderAttachment handOver) {
        try {
            return handOver.token().equals(handedOver) || election.waiting().contains(handOver.text());
        } catch (RuntimeException unknown) {
            return true;
        }
    }

    /**
     * Releases the lock and queues again, once for each hand-over. If the lock has come back to the old leader, other
     * candidates may have yielded and still be on their way to the queue, so it leaves them a request's time.
     */
    private void yieldTurn(Hold hold, FencingToken oldLeader) {
        yieldedFor = oldLeader;
        try {
            hold.close();
        } finally {
            if (oldLeader.equals(handedOver)) {
                campaignAfter(election.settings().requestTimeout());
            } else {
                campaign();
            }
        }
    }

    CandidateStatus status() {
        CandidateStatus.State state =
                leadership().isPresent() ? CandidateStatus.State.LEADING : CandidateStatus.State.WAITING;
        return history.status(election.name(), name(), hasLeft() ? CandidateStatus.State.LEFT : state);
    }

    /** The status is read at its delivery, so reports from different threads cannot overtake each other. */
    void report() {
        runtime.locks()
                .notifyObservers(observer -> audience.computeIfAbsent(observer, same -> same.joined(election.name()))
                        .changed(status()));
    }

    @Override
    public String name() {
        return options.purpose();
    }

    @Override
    public Optional<Leadership> leadership() {
        return Optional.<Leadership>ofNullable(current)
                .filter(leadership -> leadership.end().isEmpty());
    }

    @Override
    public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
        Objects.requireNonNull(timeout, "timeout");
        long deadline = time.nanos() + Math.clamp(TimeUnit.NANOSECONDS.convert(timeout), 0, FOR_EVER.toNanos());
        Semaphore changed = new Semaphore(0);
        awaitingLeadership.add(changed);
        TimeSource.Timer expiry = time.at(deadline, changed::release);
        try {
            Optional<Leadership> leadership = leadership();
            while (leadership.isEmpty() && !hasLeft() && time.nanos() - deadline < 0) {
                changed.acquire();
                leadership = leadership();
            }
            return leadership;
        } finally {
            expiry.cancel();
            awaitingLeadership.remove(changed);
        }
    }

    @Override
    public boolean hasLeft() {
        return leaving || runtime.locks().isClosed();
    }

    /** Leaves like {@link #close()}, without waiting. */
    void leave() {
        leaving = true;
        abortStep.run();
        awaitingLeadership.forEach(Semaphore::release);
    }

    @Override
    public void close() {
        leave();
        if (!Thread.currentThread().equals(bodyThread)) {
            LockElection.Settings settings = election.settings();
            long atMost = settings.lease().plus(settings.requestTimeout()).toNanos();
            time.await(time.nanos() + atMost, gone);
        }
    }

    @Override
    public String toString() {
        return "Candidate[name=" + name() + " election=" + election.name() + " left=" + hasLeft() + "]";
    }
}
