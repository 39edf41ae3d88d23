package io.locker.shedlock;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.internal.failure.GrantsPaused;
import io.locker.jobs.LockJob;
import io.locker.jobs.UnrecordedRuns;
import io.locker.shedlock.JobHold.Cover;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock provider that stores its locks in Locker. A job's lock has the job's name, {@linkplain LockName#encode
 * encoded} if necessary.
 *
 * <p>A running job keeps its lock for {@code lockAtMostFor}, even if its process pauses, loses the backend or closes
 * the client. {@link #withFastRecovery()} trades that for an earlier takeover after a crash. Failures of the backend
 * are thrown as Locker's {@link LockException}.
 *
 * <p>If the store has paused its grants after a failover, a job waits until the pause ends. Its {@code lockAtMostFor}
 * does not lengthen that pause, so a job that the store has forgotten can meet a second run.
 *
 * <p>If other instances run the job with {@code @LockedJob}, this provider skips the ticks that they have run, and they
 * skip those that it has.
 *
 * <p>Without the capability {@code STORE_TIME}, expiry depends on the instances' wall clocks once the client is closed
 * or the first {@code lockAtMostFor} has elapsed. If the backend also lacks {@code FIFO}, as {@code nis:} does, closing
 * the client releases the lock, and an extension does not lengthen the pause that a job survives.
 */
public final class LockerLockProvider implements ExtensibleLockProvider {

    private final Locker locker;
    private final UnaryOperator<String> nameTemplates;
    private final boolean fastRecovery;

    /**
     * Creates a provider whose jobs all have the template {@code shedlock} in metrics.
     *
     * @param locker the client; the provider does not close it
     */
    public LockerLockProvider(Locker locker) {
        this(locker, name -> "shedlock");
    }

    /**
     * Creates a provider whose jobs can be distinguished in metrics.
     *
     * @param locker the client; the provider does not close it
     * @param nameTemplates a function that returns the {@linkplain AcquireOptions#nameTemplate(String) template} for a
     *     job's name; {@code name -> name} is enough if no name contains a key
     */
    public LockerLockProvider(Locker locker, UnaryOperator<String> nameTemplates) {
        this(locker, nameTemplates, false);
    }

    private LockerLockProvider(Locker locker, UnaryOperator<String> nameTemplates, boolean fastRecovery) {
        this.fastRecovery = fastRecovery;
        this.locker = Objects.requireNonNull(locker, "locker");
        this.nameTemplates = Objects.requireNonNull(nameTemplates, "nameTemplates");
    }

    /**
     * Returns a provider whose locks have the client's lease. The lock of a crashed job is then free after that lease,
     * but a longer pause or outage lets a second instance start a job that is still running.
     *
     * @return a modified copy
     */
    public LockerLockProvider withFastRecovery() {
        return new LockerLockProvider(locker, nameTemplates, true);
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration job) {
        JobTimes times = JobTimes.of(job);
        Cover cover = fastRecovery ? Cover.NONE : Cover.of(locker.capabilities());
        AcquireOptions options = AcquireOptions.defaults()
                .maxHold(times.atMost())
                .holdAtLeast(cover == Cover.STORE_CLOCK ? times.atMost() : times.atLeast())
                .leaseLengthensPause(false)
                .purpose(UnrecordedRuns.PURPOSE)
                .nameTemplate(nameTemplates.apply(job.getName()));
        String name = LockName.encode(job.getName()).value();
        return acquire(locker.lock(name), fastRecovery ? options : options.lease(times.lease()))
                .map(hold -> new JobHold(hold, times, cover))
                .filter(hold -> hold.start(LockJob.of(locker.job(name))))
                .map(hold -> new JobLock(job, hold));
    }

    private static Optional<Hold> acquire(DistributedLock lock, AcquireOptions options) {
        try {
            return lock.tryAcquire(options);
        } catch (BackendUnavailableException failure) {
            if (GrantsPaused.remainingAt(failure).isEmpty()) {
                throw failure;
            }
            return acquireAfterPause(lock, options);
        }
    }

    /** Unlike a try, this ends when a scheduler that shuts down interrupts its thread. */
    private static Optional<Hold> acquireAfterPause(DistributedLock lock, AcquireOptions options) {
        try {
            return Optional.of(lock.acquire(options.waitAtMost(Duration.ZERO).waitOutPause(true)));
        } catch (LockTimeoutException busy) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static final class JobLock extends AbstractSimpleLock {
        private final JobHold hold;

        JobLock(LockConfiguration job, JobHold hold) {
            super(job);
            this.hold = hold;
        }

        @Override
        protected void doUnlock() {
            hold.release();
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration job) {
            try {
                hold.extend(JobTimes.of(job));
                return Optional.of(new JobLock(job, hold));
            } catch (LockLostException lost) {
                return Optional.empty();
            }
        }
    }
}
