package io.locker.jobs.scheduling;

import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobRecordKind;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps two applications from scheduling a job of the same name, whose ticks they would take from each other.
 *
 * <p>Each instance shares the lock {@code JOB~application} for as long as it schedules the job, with its
 * {@link ApplicationId} as the purpose. The job belongs to the application of the oldest live hold. An instance takes
 * its hold before it reads the others, so of two applications that start together, exactly one is refused.
 *
 * <p>An instance that cannot reach the backend starts all the same, and checks as soon as it can. It is then too late
 * to refuse, so it logs an error. An object serves one start of an instance, and is thread-safe.
 */
public final class JobOwnership {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);
    private static final String SUFFIX = "~application";

    private final ApplicationId application;
    private final Set<LockName> jobs = ConcurrentHashMap.newKeySet();
    private final Map<LockName, Hold> holds = new ConcurrentHashMap<>();
    private volatile boolean released;

    /** Whether the backend has failed a claim. The start then does not wait for it again with each further job. */
    private volatile boolean sawOutage;

    /** Creates an ownership of no jobs. No I/O. */
    public JobOwnership(ApplicationId application) {
        this.application = application;
    }

    /** Returns whether a claim on a lock has the name and the purpose with which an instance claims a job. */
    public static boolean isClaimedBy(LockName lock, String purpose) {
        return lock.value().endsWith(SUFFIX) && ApplicationId.isStatedIn(purpose);
    }

    /**
     * Claims a job until {@link #release}. Blocks for two requests. If the job seems to be another application's, it
     * may block for one of its leases, on a backend that takes so long to tell whether that one is alive.
     *
     * @throws IllegalStateException if another application that is alive has the job
     */
    public void claim(LockJob job) {
        if (application.label().isEmpty() || !job.isSupported() || !jobs.add(job.name())) {
            return;
        }
        if (sawOutage) {
            claimLater(job, Duration.ZERO);
            return;
        }
        Optional<String> conflict = tryClaim(job);
        if (conflict.isPresent()) {
            jobs.remove(job.name());
            Optional.ofNullable(holds.remove(job.name())).ifPresent(Hold::close);
            throw new IllegalStateException(conflict.get());
        }
    }

    /** Ends all claims. Does not block; the result completes when the backend has answered. */
    public CompletableFuture<?> release() {
        released = true;
        return CompletableFuture.allOf(
                holds.values().stream().map(Hold::releaseAsync).toArray(CompletableFuture<?>[]::new));
    }

    private void claimLater(LockJob job, Duration delay) {
        job.client().backlog().later(delay, () -> {
            try {
                if (!released && jobs.contains(job.name())) {
                    tryClaim(job).ifPresent(conflict -> LOG.log(Level.ERROR, conflict));
                }
            } catch (IllegalStateException closed) {
                // A closed client runs no jobs.
            }
        });
    }

    /** Returns the message about a conflict. After an outage, it returns nothing, and tries again in the background. */
    private Optional<String> tryClaim(LockJob job) {
        LockName lock = JobRecordKind.lockBeside(job.name(), SUFFIX);
        try {
            if (hold(job, lock)) {
                return otherOwner(job.client(), lock).map(owner -> describe(job, owner));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (LockException e) {
            if (!JobBacklog.isTransient(e)) {
                LOG.log(
                        Level.WARNING,
                        "Cannot check whether another application has a job of this name. name=" + job.name()
                                + " reason=" + e.getMessage());
                return Optional.empty();
            }
            sawOutage = true;
        }
        claimLater(job, RETRY_PAUSE);
        return Optional.empty();
    }

    /** Returns whether this instance has the hold, which it takes again after a loss. */
    private boolean hold(LockJob job, LockName lock) {
        Hold present = holds.get(job.name());
        if (present != null && present.isValid()) {
            return true;
        }
        Optional<Hold> taken = job.client().tryShare(lock, application.toPurpose());
        taken.ifPresent(hold -> {
            Optional.ofNullable(holds.put(job.name(), hold)).ifPresent(Hold::close);
            CompletableFuture<?> _ = hold.lost().thenRun(() -> claimLater(job, Duration.ZERO));
            if (released) {
                hold.close();
            }
        });
        return taken.isPresent();
    }

    private Optional<LockInfo.Holder> otherOwner(JobClient client, LockName lock) throws InterruptedException {
        LockStatus status = client.statusOf(List.of(lock)).getFirst();
        Optional<LockInfo.Holder> other = otherOwnerIn(status);
        if (other.isEmpty() || status.liveness(other.get()) == Liveness.ALIVE) {
            return other;
        }
        client.expireDeadSessions(lock);
        return otherOwnerIn(client.statusOf(List.of(lock)).getFirst());
    }

    /** Grants of the same write have the same token. */
    private Optional<LockInfo.Holder> otherOwnerIn(LockStatus status) {
        return status.info().holders().stream()
                .filter(holder -> status.liveness(holder) != Liveness.DEAD)
                .min(Comparator.comparing(LockInfo.Holder::token).thenComparing(LockInfo.Holder::purpose))
                .filter(owner -> application.differsFrom(ApplicationId.parse(owner.purpose())));
    }

    private String describe(LockJob job, LockInfo.Holder owner) {
        return "Another application has a job of the same name, so each would lose ticks to the other. Rename one of"
                + " the jobs. If the two share it on purpose, or this application replaces the other, set"
                + " locker.application to the other's name. name=" + job.name() + " application=" + application.label()
                + " other=" + ApplicationId.parse(owner.purpose()).label() + " holder=" + owner.holder();
    }
}
