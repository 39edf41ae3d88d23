package io.locker.jobs.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.JobScheduleInfo;
import io.locker.api.JobState;
import io.locker.api.LockName;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobHistory;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Instances that share a job, on one thread and in virtual time. Every few minutes, what an operator sees is compared
 * with the {@link TickLedger}. Ticks lie on whole minutes, and all other events well between them, so that no fate is a
 * tie.
 */
final class JobWorld {
    static final Instant START = Instant.parse("2021-01-01T00:00:00Z");
    static final LockName JOB = new LockName("job");

    private static final Duration MINUTE = Duration.ofMinutes(1);

    final VirtualTime time = new VirtualTime();
    final SimulatedStore store = new SimulatedStore(time);
    final TickLedger ledger = new TickLedger();
    final CauseLedger causes = new CauseLedger();
    final List<String> uncheckedWarnings = new ArrayList<>();
    final List<SimulatedInstance> up = new ArrayList<>();
    final Map<SimulatedInstance, Integer> errorsOfOutage = new HashMap<>();
    final Random random;
    final Bug bug;
    final LockJob operator;

    /** The schedule of the latest deploy. */
    Duration gap = Duration.ofMinutes(10);

    /** How long the next run takes, if it is not brief. */
    Optional<Duration> longRun = Optional.empty();

    /** Whether a reader may know of fewer losses than there are, as it does during a change or a long downtime. */
    boolean readersLag;

    /** The instance that has begun the latest run. */
    private Optional<SimulatedInstance> runner = Optional.empty();

    private int instances;

    /** A fault that is planted to test the checks. Most drop a line of a record. */
    enum Bug {
        NONE(""),
        RETRIES_ON_THE_SCHEDULER(""),
        OLD_SCHEDULE_COUNTS_AT_ONCE("doubt"),
        PAUSE_HAS_NO_BEGINNING("paused-since"),
        EXEMPT_TIMES_ARE_FORGOTTEN("exempt"),
        LAST_ANNOUNCED_TICK_IS_FORGOTTEN("horizon"),
        OVERDUE_TICK_IS_FORGOTTEN("unserved"),
        GRACE_PERIOD_IS_FORGOTTEN("overdue-after"),
        DEATH_IS_FORGOTTEN("ending");

        private final String droppedLine;

        Bug(String droppedLine) {
            this.droppedLine = droppedLine;
        }
    }

    JobWorld(long seed, Bug bug) {
        this.bug = bug;
        random = new Random(seed);
        if (!bug.droppedLine.isEmpty()) {
            store.writeFilter = text -> text.replaceAll("\n" + bug.droppedLine + " .*", "");
        }
        SimulatedStore.Client client = store.new Client("operator");
        client.immune = true;
        operator = new LockJob(client, JOB, AcquireOptions.defaults());
        time.advance(Duration.ofSeconds(20));
    }

    static <T> T uninterrupted(Callable<T> call) {
        try {
            return call.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    Duration now() {
        return Duration.ofNanos(time.nanos());
    }

    void after(Duration delay, Runnable event) {
        time.at(time.nanos() + delay.toNanos(), event);
    }

    SimulatedInstance newInstance() {
        SimulatedInstance instance = new SimulatedInstance(this, "instance-" + ++instances, gap);
        up.add(instance);
        causes.held(CauseLedger.Cause.NOT_UP, Duration.ZERO, now());
        return instance;
    }

    void stop(SimulatedInstance instance) {
        instance.stop();
        up.remove(instance);
    }

    void setPaused(boolean paused) {
        assertThat(uninterrupted(paused ? operator::pause : operator::resume)).isTrue();
        ledger.setPaused(paused);
    }

    /** Does the work of a run, which succeeds if it keeps its hold. */
    void work(SimulatedInstance instance, Instant tick, Hold hold, Runnable atEnd) {
        ledger.runBegan(Duration.between(START, tick), new TickLedger.Run(now(), instance.gap, instance.recordsRuns));
        runner = Optional.of(instance);
        Duration length = longRun.orElse(Duration.ofSeconds(2 + random.nextInt(6)));
        longRun = Optional.empty();
        after(length, () -> {
            if (!instance.isKilled) {
                ledger.runEnded(now(), hold.isValid());
                atEnd.run();
            }
        });
    }

    /** Kills the instance whose run is in progress. */
    void killRunner() {
        SimulatedInstance victim = runner.orElseThrow();
        victim.kill();
        up.remove(victim);
        ledger.runDied(now());
    }

    /** Lets whole minutes pass, from 20 seconds after one minute to 20 seconds after another. */
    void pass(long minutes) {
        for (long left = minutes; left > 0; left--) {
            time.advance(Duration.ofSeconds(35));
            if (readersLag || gap.toMinutes() < 30 || now().toMinutes() % 5 == 0) {
                checkAlarms();
            }
            time.advance(Duration.ofSeconds(5));
            Duration minute = now();
            (up.isEmpty() ? Stream.of(gap) : up.stream().map(instance -> instance.gap))
                    .filter(each -> minute.toMinutes() % each.toMinutes() == 0)
                    .min(Comparator.naturalOrder())
                    .ifPresent(shortest -> ledger.due(minute, shortest));
            time.advance(Duration.ofSeconds(20));
        }
    }

    /** Lets time pass until a minute before a tick of the latest schedule has begun. */
    void passUntilJustBeforeTick() {
        while (now().plus(MINUTE).toMinutes() % gap.toMinutes() != 0) {
            pass(1);
        }
    }

    private void checkAlarms() {
        JobHistory seen = operator.history().read();
        JobScheduleInfo info = seen.status().info();
        List<Duration> listed = info.missedTicks().stream()
                .map(miss -> Duration.between(START, miss.tick()))
                .toList();
        if (!readersLag) {
            ledger.settleOvertaken(now(), listed);
        }
        List<Duration> lost = ledger.lost(now());
        boolean overdue = seen.state() == JobState.OVERDUE;
        if (!lost.containsAll(listed) || info.missedCount() > lost.size()) {
            throw failure("A tick counts as missed although it was not lost.", seen);
        }
        if (ledger.isRunning()) {
            checkRun(seen);
        }
        if (!store.isDown()) {
            checkDeathsAndCauses(seen);
        }
        if (overdue && !ledger.isOverdue(now()) && !ledger.isRunning()) {
            throw failure("The job is overdue although no run is owed.", seen);
        }
        if (!readersLag && info.missedCount() < lost.size()) {
            throw failure("A lost tick does not count as missed.", seen);
        }
        if (!readersLag
                && ledger.isOverdue(now())
                && !ledger.isRunning()
                && !seen.state().needsAttention()) {
            throw failure("The job raises no alarm although a run is owed.", seen);
        }
    }

    /** A history has the last nine or ten runs, and sometimes one more. */
    private void checkRun(JobHistory seen) {
        if (seen.state() == JobState.OVERDUE && !ledger.hangs(now(), 9) && !ledger.isRunningUnrecorded()) {
            throw failure("The job is overdue although its run does not hang.", seen);
        }
        if (ledger.hangs(now(), 11) && !seen.state().needsAttention()) {
            throw failure("The job raises no alarm although its run hangs.", seen);
        }
    }

    /** In an outage, a run that has ended may seem dead. */
    private void checkDeathsAndCauses(JobHistory seen) {
        boolean showsDeath = seen.info().runs().stream()
                .anyMatch(run -> run.state() == JobState.DIED && run.age().toHours() == 0);
        if (showsDeath != ledger.hasDiedWithinAnHour(now())) {
            throw failure("Monitoring is wrong about a death in the last hour. showsDeath=" + showsDeath, seen);
        }
        uncheckedWarnings.forEach(warning -> causes.check(warning, ledger));
        uncheckedWarnings.clear();
    }

    private AssertionError failure(String what, JobHistory seen) {
        List<Duration> lost = ledger.lost(now());
        return new AssertionError(what + " now=" + START.plus(now()) + " lost=" + lost.size() + " latest="
                + lost.stream().limit(10).map(START::plus).toList() + " state=" + seen.state() + " " + seen.status());
    }
}
