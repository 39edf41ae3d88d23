package io.locker.shedlock;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.jobs.LockJob;
import io.locker.jobs.UnrecordedRuns;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import net.javacrumbs.shedlock.core.ClockProvider;

/**
 * The hold of a running job. Its lease covers pauses and outages. Where the backend has a clock, two more measures let
 * the lock outlive the session:
 *
 * <ul>
 *   <li>Until the job ends, {@code holdAtLeast} is {@code lockAtMostFor}, so closing the client frees nothing.
 *   <li>A lease cannot grow. An extension beyond it attaches a value to the lock, which turns later holders away.
 * </ul>
 *
 * <p>On a backend without a clock, the job attaches its deadline by the wall clock, as ShedLock's own providers do.
 * That value only turns holders away, so a wrong clock cannot shorten the lease.
 */
final class JobHold {
    private static final Logger LOG = System.getLogger(LockerLockProvider.class.getName());
    private static final String EXTENDED = "shedlock: extended";
    private static final String UNTIL = "shedlock: until ";

    /** The only retention that a backend without a clock accepts. */
    private static final Duration UNTIL_REPLACED = Duration.ofDays(3650);

    /** What keeps a job locked after its session has ended. */
    enum Cover {
        NONE,
        STORE_CLOCK,
        WALL_CLOCK;

        static Cover of(Capabilities backend) {
            if (backend.has(Capability.STORE_TIME)) {
                return STORE_CLOCK;
            }
            return backend.has(Capability.FIFO) ? WALL_CLOCK : NONE;
        }
    }

    private final Hold hold;
    private final Duration coveredByLease;
    private final Cover cover;
    private volatile JobTimes times;
    private volatile boolean extendedBeyondLease;

    JobHold(Hold hold, JobTimes times, Cover cover) {
        this.hold = hold;
        this.times = times;
        this.cover = cover;
        coveredByLease = times.atMost();
    }

    /** Returns whether the job may start. If an earlier run rules that out, releases the hold. */
    boolean start(LockJob job) {
        if (hold.attached().filter(value -> stillLocks(value.text())).isEmpty() && isAdmitted(job)) {
            try {
                attachDeadline(times);
            } catch (LockException e) {
                release();
                throw e;
            }
            return true;
        }
        releaseAtOnce();
        return false;
    }

    private boolean isAdmitted(LockJob job) {
        try {
            return UnrecordedRuns.admit(job, times.atLeast());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (LockException e) {
            releaseAtOnce();
            throw e;
        }
    }

    private void releaseAtOnce() {
        try (hold) {
            hold.extend(times.atMost(), Duration.ZERO);
        } catch (LockLostException alreadyOver) {
            // There is no minimum time left to cancel.
        }
    }

    private static boolean stillLocks(String attached) {
        return attached.equals(EXTENDED)
                || (attached.matches(UNTIL + "\\d{1,18}")
                        && ClockProvider.now().toEpochMilli() < Long.parseLong(attached.substring(UNTIL.length())));
    }

    private void attachDeadline(JobTimes from) {
        if (cover == Cover.WALL_CLOCK) {
            hold.attach(UNTIL + ClockProvider.now().plus(from.atMost()).toEpochMilli(), UNTIL_REPLACED);
        }
    }

    void extend(JobTimes next) {
        attachDeadline(next);
        if (cover == Cover.STORE_CLOCK && (extendedBeyondLease || next.atMost().compareTo(coveredByLease) > 0)) {
            extendedBeyondLease = true;
            hold.attach(EXTENDED, next.atMost());
        }
        hold.extend(next.atMost(), cover == Cover.STORE_CLOCK && !extendedBeyondLease ? next.atMost() : next.atLeast());
        times = next;
    }

    void release() {
        try (hold) {
            if (extendedBeyondLease || cover == Cover.WALL_CLOCK) {
                hold.attach("", Duration.ZERO);
            } else if (cover == Cover.STORE_CLOCK) {
                Duration elapsed = times.atMost().minus(hold.remaining());
                Duration left = times.atLeast().minus(elapsed);
                hold.extend(times.atMost(), left.isNegative() ? Duration.ZERO : left);
            }
        } catch (LockLostException alreadyLogged) {
            // The lock ends with lockAtMostFor.
        } catch (LockException e) {
            LOG.log(Level.WARNING, "The job may stay locked until lockAtMostFor has elapsed. name=" + hold.name(), e);
        }
    }
}
