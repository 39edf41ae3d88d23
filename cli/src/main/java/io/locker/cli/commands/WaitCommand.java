package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.WaitAndRetryPolicy;
import io.locker.internal.store.PausableLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code locker wait}: returns when nobody holds a lock. It takes no place in the queue and leaves no trace.
 *
 * <p>After the timeout, the exit code is 75, or 69 if the backend did not answer.
 */
@Command(name = "wait", description = "Waits until a lock is free, without acquiring it.", sortOptions = false)
final class WaitCommand implements Callable<Integer> {
    private static final long LOOK_MILLIS = 200;

    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--timeout", paramLabel = "TIME", description = "Maximum wait. Default: no limit.")
    @Nullable
    String timeout;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    String name = "";

    @Override
    public Integer call() throws InterruptedException {
        String checked = LockNames.checked(name);
        Duration longest = timeout == null ? null : Durations.parse("--timeout", timeout);
        WaitAndRetryPolicy retryDeadline = new WaitAndRetryPolicy(longest, false);
        Optional<Locker> opened = retryDeadline.openUntilDeadline(
                () -> where.reportMissingStore() ? Optional.empty() : Optional.of(where.open()),
                WaitCommand::pauseUntil);
        if (opened.isEmpty()) {
            return ExitCode.OK;
        }
        try (Locker locker = opened.get()) {
            DistributedLock lock = locker.lock(checked);
            do {
                awaitFree(locker, lock, retryDeadline);
            } while (sitOutPause(lock, retryDeadline));
        }
        return ExitCode.OK;
    }

    private static void awaitFree(Locker locker, DistributedLock lock, WaitAndRetryPolicy retryDeadline)
            throws InterruptedException {
        LockInfo info = retryDeadline.retryUntilDeadline(lock::inspect, WaitCommand::pauseUntil);
        while (!info.isFree() && !isKeptUnused(lock, info)) {
            Long end = retryDeadline.end();
            if (end != null && System.nanoTime() - end >= 0) {
                if (isHeldOnlyByTheDead(locker, lock.name())) {
                    return;
                }
                throw new CommandException(ExitCode.BUSY, "The lock is still held. " + info.explain());
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            info = retryDeadline.retryUntilDeadline(lock::inspect, WaitCommand::pauseUntil);
        }
    }

    /** Returns whether there was a pause, during which a lock looks free although a forgotten holder may work. */
    private static boolean sitOutPause(DistributedLock lock, WaitAndRetryPolicy retryDeadline)
            throws InterruptedException {
        Duration pause =
                retryDeadline.retryUntilDeadline(() -> PausableLock.remainingPauseOf(lock), WaitCommand::pauseUntil);
        if (pause.isPositive()) {
            pauseUntil(retryDeadline.postponeFor(pause));
        }
        return pause.isPositive();
    }

    /** May outlast the timeout, because otherwise no series of short waits would ever find a holder dead. */
    private static boolean isHeldOnlyByTheDead(Locker locker, LockName name) throws InterruptedException {
        try {
            if (!locker.expireDeadSessions(List.of(name))) {
                return false;
            }
            LockStatus status = locker.statusOf(List.of(name)).get(0);
            return Stream.concat(
                            status.info().holders().stream().map(status::liveness),
                            status.info().waiters().stream().map(status::liveness))
                    .allMatch(Liveness.DEAD::equals);
        } catch (LockException unknown) {
            return false; // a user may have the right to read locks, but not sessions
        }
    }

    /** Only a recall shows whether a kept lock is in use. */
    private static boolean isKeptUnused(DistributedLock lock, LockInfo info) {
        try {
            return info.holders().get(0).isKept()
                    && lock.tryAcquire().map(Hold::release).isPresent();
        } catch (LockException unknown) {
            return false; // a user may only have the right to inspect
        }
    }

    private static void pauseUntil(long end) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }
}
