package io.locker.jobs.scheduling;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.LockJob;
import io.locker.jobs.UnrecordedRuns;
import io.locker.jobs.history.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * An application with one job, and a scheduler with one thread. Like Spring's, it asks for the next tick when the call
 * for the last one has ended.
 */
final class SimulatedInstance implements Timetable, JobScheduler {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    final Duration gap;
    boolean recordsRuns = true;
    boolean isKilled;
    private final JobWorld world;
    private final SimulatedStore.Client client;
    private final RunningCalls calls;
    private final ScheduledJob job;
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private final Set<RunOffer> waitedFor = new HashSet<>();
    private Optional<Interval> interval = Optional.empty();

    /** Counts the schedules of a fixed delay, of which only the latest calls the job. */
    private int schedules;

    private boolean busy;
    private boolean stopped;

    SimulatedInstance(JobWorld world, String name, Duration gap) {
        this.world = world;
        this.gap = gap;
        client = world.store.new Client(name);
        calls = new RunningCalls(world.time);
        job = new ScheduledJob(
                new LockJob(client, JobWorld.JOB, AcquireOptions.defaults()),
                this,
                new JobHost(Optional.of("shop"), "pool.size", calls));
    }

    void startWithLockedJob(Duration catchUp) {
        job.announce(this, catchUp);
        awaitTick((tick, done) -> call(job.offerTick(tick, this), done));
    }

    /** Takes the gap for a fixed delay. */
    void startWithFixedDelay(Duration initialDelay) {
        interval = Optional.of(new Interval(gap, true, now().plus(initialDelay)));
        job.announce(this, Duration.ZERO);
        moveNextCall(initialDelay);
    }

    @Override
    public void moveNextCall(Duration delay) {
        int schedule = ++schedules;
        world.after(delay, () -> submit(() -> callAtInterval(schedule)));
    }

    private void callAtInterval(int schedule) {
        if (schedule != schedules) {
            taskEnded();
            return;
        }
        call(job.offerInterval(this), () -> {
            if (schedule == schedules) {
                moveNextCall(gap);
            }
            taskEnded();
        });
    }

    void startWithShedLock() {
        recordsRuns = false;
        awaitTick((tick, done) -> {
            Hold hold = client.lock(JobWorld.JOB)
                    .tryAcquire(AcquireOptions.defaults().purpose(UnrecordedRuns.PURPOSE))
                    .orElse(null);
            if (hold != null && JobWorld.uninterrupted(() -> UnrecordedRuns.admit(job.job(), Duration.ZERO))) {
                world.work(this, tick, hold, () -> {
                    hold.close();
                    done.run();
                });
            } else {
                Optional.ofNullable(hold).ifPresent(Hold::close);
                done.run();
            }
        });
    }

    /** A run in progress goes on, and writes its records. */
    void stop() {
        stopped = true;
        calls.stop(Duration.ofHours(9));
    }

    void kill() {
        stop();
        isKilled = true;
        client.kill();
    }

    /** Lets another task of the application occupy the thread. */
    void occupy(Duration time) {
        submit(() -> {
            world.causes.held(
                    CauseLedger.Cause.BUSY_SCHEDULER, world.now(), world.now().plus(time));
            world.after(time, this::taskEnded);
        });
    }

    private void awaitTick(BiConsumer<Instant, Runnable> call) {
        Instant tick = timeAfter(now()).orElseThrow();
        Duration jitter = Duration.ofMillis(1 + world.random.nextInt(20));
        world.after(
                Duration.between(now(), tick).plus(jitter),
                () -> submit(() -> call.accept(tick, () -> {
                    awaitTick(call);
                    taskEnded();
                })));
    }

    @Override
    public void schedule(RunOffer offer, Duration delay) {
        world.after(delay, () -> submit(() -> call(offer, this::taskEnded)));
    }

    private void call(RunOffer offer, Runnable done) {
        int failuresBefore = client.failures;
        Optional<ScheduledRun> run = Optional.empty();
        try {
            run = JobWorld.uninterrupted(offer::begin);
        } catch (BackendUnavailableException reported) {
            world.errorsOfOutage.merge(this, 1, Integer::sum);
        }
        Duration waited = chargeWait(offer, failuresBefore);
        run.ifPresentOrElse(
                begun -> world.work(this, offer.tick().orElse(now()), begun.hold(), () -> end(offer, begun, done)),
                () -> world.after(waited, done));
    }

    private void end(RunOffer offer, ScheduledRun run, Runnable done) {
        int failuresBefore = client.failures;
        try {
            run.end(null);
        } catch (LockLostException lost) {
            // The scheduler logs it.
        }
        world.after(chargeWait(offer, failuresBefore), done);
    }

    /** Returns how long the scheduler's thread has just waited for the store in vain. */
    private Duration chargeWait(RunOffer offer, int failuresBefore) {
        if (client.failures == failuresBefore) {
            return Duration.ZERO;
        }
        if (!waitedFor.add(offer) || client.failures > failuresBefore + 1) {
            throw new AssertionError("The scheduler has waited twice for one tick. tick=" + offer.tick());
        }
        return REQUEST_TIMEOUT;
    }

    private void submit(Runnable task) {
        queue.add(task);
        if (!busy) {
            taskEnded();
        }
    }

    private void taskEnded() {
        Runnable next = stopped ? null : queue.poll();
        busy = next != null;
        if (next != null) {
            next.run();
        }
    }

    @Override
    public boolean sharesThreads() {
        return world.bug != JobWorld.Bug.RETRIES_ON_THE_SCHEDULER;
    }

    @Override
    public Instant now() {
        return JobWorld.START.plus(world.now());
    }

    @Override
    public Optional<Instant> timeAfter(Instant time) {
        long passed = Math.floorDiv(time.toEpochMilli() - JobWorld.START.toEpochMilli(), gap.toMillis());
        return Optional.of(JobWorld.START.plus(gap.multipliedBy(passed + 1))).filter(tick -> interval.isEmpty());
    }

    @Override
    public Optional<Interval> interval() {
        return interval;
    }

    @Override
    public Optional<Duration> overdueAfter() {
        return world.ledger.overdueAfter;
    }
}
