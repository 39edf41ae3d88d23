package io.locker.micrometer;

import io.locker.api.DistributedJob;
import io.locker.api.JobInfo;
import io.locker.api.JobScheduleInfo;
import io.locker.api.JobState;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Shows the state of jobs as gauges, whichever process runs them. The tag {@code lock} is the job's name.
 *
 * <ul>
 *   <li>{@code locker.job.state} is 1 for the job's present {@code state}, and 0 for the others.
 *   <li>{@code locker.job.success.age} is the time in seconds since the last success ended.
 *   <li>{@code locker.job.failure} is 1 while the job has failed; its tag {@code exception} has the class name.
 *   <li>{@code locker.job.died.age} is the time in seconds since the last run that has died was started.
 *   <li>{@code locker.job.missed} is the number of missed ticks.
 *   <li>{@code locker.job.missed.age} is the time in seconds since a tick was last missed.
 *   <li>{@code locker.job.paused} is 1 while the job is paused, and otherwise 0.
 *   <li>{@code locker.job.pause.start} is the start of a pause in seconds since 1970; its tag {@code by} says who
 *       paused.
 * </ul>
 *
 * <p>Reading a gauge reads all jobs from the backend, at most every five seconds and on another thread. The gauges wait
 * for half a second in all, and then report the previous values. They are NaN if the backend could not be read.
 */
public final class JobMetrics {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long WAIT_MILLIS = 500;

    private final MeterRegistry registry;
    private final Map<LockName, WatchedJob> jobs = new ConcurrentHashMap<>();
    private CompletableFuture<Void> reading = CompletableFuture.allOf();
    private CompletableFuture<Void> readOrLate = reading;
    private long readAt;

    /**
     * Creates the metrics, with no jobs.
     *
     * @param registry the registry for the gauges
     */
    public JobMetrics(MeterRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
        readAt = registry.config().clock().monotonicTime() - FRESH_NANOS;
    }

    /**
     * Registers the gauges of a job, unless one with that name has them. No I/O.
     *
     * @param job the job
     */
    public void watch(DistributedJob job) {
        jobs.computeIfAbsent(job.name(), name -> new WatchedJob(job));
    }

    private synchronized CompletableFuture<Void> readIfStale() {
        long now = registry.config().clock().monotonicTime();
        if (reading.isDone() && now - readAt >= FRESH_NANOS) {
            readAt = now;
            reading = CompletableFuture.runAsync(
                    () -> jobs.values().forEach(WatchedJob::read),
                    task -> DaemonThreads.start("locker-job-metrics", task));
            readOrLate = reading.copy().completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS);
        }
        return readOrLate;
    }

    private final class WatchedJob {
        private final DistributedJob job;
        private final MultiGauge failure;
        private final MultiGauge pauseStart;
        private volatile Optional<JobScheduleInfo> schedule = Optional.empty();
        private volatile Optional<JobInfo> info = Optional.empty();

        WatchedJob(DistributedJob job) {
            this.job = job;
            Tags tags = Tags.of("lock", job.name().value());
            failure = MultiGauge.builder("locker.job.failure")
                    .description("Why the job's last run failed")
                    .tags(tags)
                    .register(registry);
            for (JobState state : JobState.values()) {
                Gauge.builder("locker.job.state", () -> isIn(state))
                        .description("Whether the job is in this state")
                        .tags(tags.and("state", state.label()))
                        .register(registry);
            }
            Gauge.builder("locker.job.success.age", this::secondsSinceSuccess)
                    .description("Time since the job's last success")
                    .baseUnit("seconds")
                    .tags(tags)
                    .register(registry);
            Gauge.builder("locker.job.died.age", this::secondsSinceDeadRun)
                    .description("Time since the start of the job's last dead run")
                    .baseUnit("seconds")
                    .tags(tags)
                    .register(registry);
            pauseStart = MultiGauge.builder("locker.job.pause.start")
                    .description("When the job was paused")
                    .baseUnit("seconds")
                    .tags(tags)
                    .register(registry);
            registerSchedule(tags);
        }

        private void registerSchedule(Tags tags) {
            Gauge.builder("locker.job.missed", () -> ofSchedule(known -> (double) known.missedCount()))
                    .description("Ticks that did not start")
                    .tags(tags)
                    .register(registry);
            Gauge.builder("locker.job.missed.age", () -> ofSchedule(WatchedJob::secondsSinceMiss))
                    .description("Time since the job last missed a tick")
                    .baseUnit("seconds")
                    .tags(tags)
                    .register(registry);
            Gauge.builder(
                            "locker.job.paused",
                            () -> ofSchedule(known -> known.pause().isPresent() ? 1.0 : 0.0))
                    .description("Whether the job is paused")
                    .tags(tags)
                    .register(registry);
        }

        private double ofSchedule(Function<JobScheduleInfo, Double> value) {
            return current().flatMap(readable -> schedule).map(value).orElse(Double.NaN);
        }

        private static double secondsSinceMiss(JobScheduleInfo known) {
            return known.missedTicks().isEmpty()
                    ? Double.NaN
                    : known.missedTicks().getFirst().age().toMillis() / 1000.0;
        }

        private double isIn(JobState state) {
            return current().map(known -> known.state() == state ? 1.0 : 0.0).orElse(Double.NaN);
        }

        private double secondsSinceSuccess() {
            return current()
                    .flatMap(JobInfo::lastSuccess)
                    .map(run -> run.age().minus(run.duration()).toMillis() / 1000.0)
                    .orElse(Double.NaN);
        }

        private double secondsSinceDeadRun() {
            return current().stream()
                    .flatMap(known -> known.runs().stream())
                    .filter(run -> run.state() == JobState.DIED)
                    .findFirst()
                    .map(run -> run.age().toMillis() / 1000.0)
                    .orElse(Double.NaN);
        }

        private Optional<JobInfo> current() {
            readIfStale().join();
            return info;
        }

        void read() {
            Optional<JobInfo> read;
            try {
                read = Optional.of(job.inspect());
                schedule = Optional.of(job.inspectSchedule());
            } catch (LockException | IllegalStateException failedOrClosed) {
                read = Optional.empty();
            }
            failure.register(read.filter(known -> known.state() == JobState.FAILED).stream()
                    .flatMap(known -> known.runs().stream())
                    .flatMap(run -> run.failure().stream())
                    .limit(1)
                    .<MultiGauge.Row<?>>map(reason -> MultiGauge.Row.of(Tags.of("exception", reason), 1))
                    .toList());
            pauseStart.register(schedule.flatMap(JobScheduleInfo::pause).stream()
                    .<MultiGauge.Row<?>>map(pause -> MultiGauge.Row.of(Tags.of("by", pause.by()), this::startOfPause))
                    .toList());
            info = read;
        }

        private double startOfPause() {
            return schedule.flatMap(JobScheduleInfo::pause)
                    .map(pause -> pause.at().toEpochMilli() / 1000.0)
                    .orElse(Double.NaN);
        }
    }
}
