package io.locker.testsupport.races;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;

/**
 * One run of a scenario. The <i>subject</i> is the client that meets the ending, and the <i>rival</i> is another client
 * that wants the same lock. An operation registers their threads, which then start together with the ending.
 */
final class Race {
    static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(10);
    static final Duration WAIT_LIMIT = Duration.ofMinutes(10);
    static final String NAME = "x";
    private static final Duration SUBJECT_LEASE = Duration.ofHours(1);
    private static final Duration RIVAL_LEASE = Duration.ofHours(12);

    /** After so many nanoseconds of ticks, the client's fixed time limits may fail the call of a slow thread. */
    private static final long SLOW = 500_000_000L;

    final Locker subject;
    final Locker rival;
    final RaceClock clock;
    final RaceChecker checker;
    final Ending ending;

    private final Operation operation;
    private final BackendKind.Instance backend;
    private final SplittableRandom variants;
    private final long startedAt;
    private final boolean holdsUntilEnding;
    private final boolean listensForLoss;
    private final List<Thread> subjectThreads = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Runnable> cancellations = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private List<String> locks = List.of(NAME);

    /** What one thread does. */
    interface Step {
        void run() throws Exception;
    }

    Race(Scenario scenario, long seed, RaceClock clock, RaceChecker checker) {
        this.clock = clock;
        this.checker = checker;
        operation = scenario.operation;
        ending = scenario.ending;
        variants = new SplittableRandom(seed);
        holdsUntilEnding = variants.nextBoolean();
        listensForLoss = variants.nextBoolean();
        startedAt = clock.nanos();
        backend = scenario.backend.start(clock);
        LockerOptions options = LockerOptions.defaults()
                .withTime(clock)
                .withRequestTimeout(REQUEST_TIMEOUT)
                .withKeptLocks(false);
        subject = Locker.using(
                backend.connections().get(),
                options.withHolder("subject").withLease(SUBJECT_LEASE).withKeptLocks(operation == Operation.KEPT_LOCK));
        rival = Locker.using(
                backend.connections().get(), options.withHolder("rival").withLease(RIVAL_LEASE));
    }

    /** Chooses between two variants of the operation, by the seed. Only the set-up may call this method. */
    boolean choose() {
        return variants.nextBoolean();
    }

    /** Returns the subject's options for a wait. */
    AcquireOptions options() {
        return ending == Ending.TIMEOUT ? AcquireOptions.within(WAIT_LIMIT) : AcquireOptions.defaults();
    }

    /** Names the locks that must be free afterwards. A break hits the first. */
    void involves(String... names) {
        locks = List.of(names);
    }

    void subjectDoes(Step step) {
        subjectThreads.add(addThread("race-subject", step, true));
    }

    void rivalDoes(Step step) {
        addThread("race-rival", step, false);
    }

    /** Registers what {@link Ending#CANCEL} does, unless that has already happened. */
    void onCancel(Runnable cancellation) {
        cancellations.add(cancellation);
    }

    /** Checks and releases a hold of the subject. In half of the races, the subject keeps it through the ending. */
    void use(Hold hold) {
        try (hold) {
            onCancel(hold::close);
            checker.granted(hold);
            if (listensForLoss) {
                checker.listenForLoss(hold);
            }
            if (holdsUntilEnding) {
                awaitEnding();
                checker.awaitEndUnlessGranted(
                        hold, rival.lock(hold.name().value()).inspect(), clock);
            }
        }
    }

    void awaitEnding() {
        ended.join();
    }

    private Thread addThread(String name, Step step, boolean ofSubject) {
        Thread thread = DaemonThreads.create(name, () -> {
            started.join();
            try {
                step.run();
            } catch (ExecutionException | CompletionException e) {
                judge(Objects.requireNonNullElse(e.getCause(), e), ofSubject);
            } catch (Exception e) {
                judge(e, ofSubject);
            }
        });
        threads.add(thread);
        return thread;
    }

    private void judge(Throwable failure, boolean ofSubject) {
        boolean tooSlow = failure instanceof LockException && clock.nanos() - startedAt >= SLOW;
        if (!tooSlow && !ending.explains(failure, ofSubject)) {
            checker.report(failure);
        }
    }

    /** Sets the operation up, while the clock stands still. */
    void prepare() throws InterruptedException {
        operation.prepare(this);
        addThread("race-ending", this::end, false);
        threads.forEach(Thread::start);
    }

    void run() throws InterruptedException {
        started.complete(true);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void end() {
        try {
            switch (ending) {
                case CLOSE -> subject.close();
                case SESSION_LOSS -> clock.advance(SUBJECT_LEASE.plusMinutes(1));
                case TIMEOUT -> clock.advance(WAIT_LIMIT);
                case CANCEL -> cancellations.forEach(Runnable::run);
                case INTERRUPT -> subjectThreads.forEach(Thread::interrupt);
                case BREAK -> {
                    checker.beginBreak();
                    rival.lock(locks.get(0)).breakHolds("race");
                }
            }
        } finally {
            ended.complete(true);
        }
    }

    void checkAndClose() {
        checker.awaitEndOfAllHolds(clock);
        locks.forEach(name -> checker.awaitFree(rival.lock(name), clock));
        subject.close();
        rival.close();
        backend.stop().run();
    }
}
