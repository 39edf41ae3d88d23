package io.locker.api;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Options for running the workers of merge points and the computations of single flights. Immutable.
 *
 * <p>The client's threads are reused, so work must remove any thread-local value that it sets. If workers or
 * computations wait for each other in a cycle that the client does not detect, they hang for ever, unless there is a
 * {@linkplain #withMaxRunTime time limit}.
 *
 * @param maxConcurrency the maximum number of lock names for which the client runs work concurrently; work for other
 *     names waits without occupying a thread
 * @param maxRunTime how long one batch or computation may run; empty for no limit
 * @param executor the executor that runs batches and computations; empty for the client's own threads
 */
public record WorkerOptions(int maxConcurrency, Optional<Duration> maxRunTime, Optional<Executor> executor) {

    /**
     * Validates the components.
     *
     * @param maxConcurrency the maximum number of lock names, at least 1
     * @param maxRunTime the time limit, from 1 ms to ten years, or empty
     * @param executor an executor, or empty
     */
    public WorkerOptions {
        Objects.requireNonNull(executor, "executor");
        Duration limit = Objects.requireNonNull(maxRunTime, "maxRunTime").orElse(null);
        if (limit != null && (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.toDays() > 3650)) {
            throw new IllegalArgumentException("maxRunTime must be between 1 ms and ten years. maxRunTime=" + limit);
        }
        if (maxConcurrency < 1) {
            throw new IllegalArgumentException("maxConcurrency must be at least 1. maxConcurrency=" + maxConcurrency);
        }
    }

    /**
     * Returns the defaults: 256 names at a time, on the client's own threads, without a time limit.
     *
     * @return the options
     */
    public static WorkerOptions defaults() {
        return new WorkerOptions(256, Optional.empty(), Optional.empty());
    }

    /**
     * Sets the maximum number of lock names for which the client runs work concurrently. Work that a running worker
     * submits may exceed the limit, so that nested calls do not starve.
     *
     * <p>Nested asynchronous calls may use up to twice the limit, and nested blocking calls have no limit. If an
     * {@linkplain #withExecutor executor} does not start such work within a second, the client runs it on its own
     * threads.
     *
     * @param maxConcurrency the maximum number of lock names, at least 1
     * @return a modified copy
     */
    public WorkerOptions withMaxConcurrency(int maxConcurrency) {
        return new WorkerOptions(maxConcurrency, maxRunTime, executor);
    }

    /**
     * Sets how long one batch or computation may run before the client interrupts it. If it ignores the interrupt, the
     * client abandons it and releases the lock. The callers of a computation then get an
     * {@link OperationFailedException}, and those of a batch an {@link OutcomeUnknownException}, or an
     * {@code OperationFailedException} if their operation has certainly not been applied.
     *
     * <p>Work is abandoned half a second after the interrupt, also if that came from the loss of its hold. Abandoned
     * work can still write, and only a guard prevents that.
     *
     * @param maxRunTime the time limit, from 1 ms to ten years, on the client's clock
     * @return a modified copy
     */
    public WorkerOptions withMaxRunTime(Duration maxRunTime) {
        return new WorkerOptions(
                maxConcurrency, Optional.of(Objects.requireNonNull(maxRunTime, "maxRunTime")), executor);
    }

    /**
     * Sets the executor that runs batches and computations. A thread that waits in {@link SingleFlight#get} submits its
     * own computation, so the executor can propagate that thread's context. All other tasks are submitted by a thread
     * without context. Callers get a {@link LimitReachedException} if the executor rejects their task.
     *
     * @param executor the executor, such as one that starts virtual threads; the client never shuts it down
     * @return a modified copy
     */
    public WorkerOptions withExecutor(Executor executor) {
        return new WorkerOptions(maxConcurrency, maxRunTime, Optional.of(Objects.requireNonNull(executor, "executor")));
    }
}
