package io.locker.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.failure.BackendBugException;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Follower;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.spi.LogBackend.Subscription;
import io.locker.tableclient.CatchUpReporter;
import io.locker.tableclient.LogParticipant;
import io.locker.tableclient.LogParticipant.Phase;
import io.locker.tableclient.LogParticipant.Progress;
import io.locker.tableclient.ReplicaIoRequest;
import io.locker.tableclient.ReplicaIoRequest.Follow;
import io.locker.tableclient.ReplicaIoRequest.LoadSnapshot;
import io.locker.tableclient.ReplicaIoRequest.SaveSnapshot;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings the entries of a log to a {@link LogAdapter}: joins, follows, follows anew, and saves snapshots. */
final class LogFollower {
    /** Programs set levels for this name. */
    private static final System.Logger LOG = System.getLogger("io.locker.client.LogFollower");

    private final LogAdapter adapter;
    private final LogBackend log;
    private final CatchUpReporter catchUp = new CatchUpReporter();
    private final Object guard = new Object();

    @GuardedBy("guard")
    private @Nullable Subscription subscription;

    private final Throttle stopErrors = new Throttle();

    @GuardedBy("guard")
    private boolean closed;

    private boolean stopTold;
    private volatile boolean hasFollowed;
    private volatile boolean hasReceivedEntry;

    LogFollower(LogAdapter adapter, LogBackend log) {
        this.adapter = adapter;
        this.log = log;
    }

    boolean hasReceivedEntry() {
        return hasReceivedEntry;
    }

    /**
     * Performs the log I/O other than appends on this thread, until {@code late} returns true. Saves snapshots only if
     * {@code saves} is true.
     */
    void runPendingIo(boolean saves, BooleanSupplier late) {
        while (!late.getAsBoolean()) {
            ReplicaIoRequest task = adapter.with(participant -> participant.nextTask(saves, adapter.now()));
            if (task == null) {
                return;
            }
            run(task);
        }
    }

    private void run(ReplicaIoRequest task) {
        try {
            switch (task) {
                case Follow follow -> follow(follow.from());
                case SaveSnapshot save -> {
                    log.save(save.snapshot());
                    withParticipant(LogParticipant::saved);
                }
                case LoadSnapshot snapshot -> load(snapshot);
            }
        } catch (LockException e) {
            failed(task, e);
        } catch (RuntimeException | Error e) {
            failed(task, adapter.client().bugs().unavailable(task.getClass().getSimpleName(), e));
        }
    }

    private void load(LoadSnapshot task) {
        endDelivery();
        if (task.resumeAt() > 0 && log.canResumeAt(task.resumeAt()) && log.madeAt() == task.madeAt()) {
            withParticipant(participant -> participant.loaded(Optional.empty(), task.madeAt(), adapter.now()));
            return;
        }
        Optional<Snapshot> newest = log.newest();
        long madeAt = log.madeAt();
        withParticipant(participant -> participant.loaded(newest, madeAt, adapter.now()));
    }

    private void failed(ReplicaIoRequest task, LockException why) {
        adapter.recordFailure(why);
        if (hasFollowed) {
            adapter.warn(
                    task instanceof SaveSnapshot
                            ? "The client cannot save a snapshot."
                            : "The client cannot read the log.",
                    why);
        }
        withParticipant(participant -> participant.taskFailed(why, adapter.now()));
    }

    private void withParticipant(Consumer<LogParticipant> act) {
        adapter.with(participant -> {
            act.accept(participant);
            return participant;
        });
    }

    private void follow(long from) {
        Subscription begun = log.follow(from, new EntryListener());
        synchronized (guard) {
            subscription = begun;
            if (closed) {
                begun.close();
            }
        }
        hasFollowed = true;
        withParticipant(LogParticipant::followed);
    }

    void endDelivery() {
        Subscription over;
        synchronized (guard) {
            over = subscription;
            subscription = null;
        }
        if (over != null) {
            over.close();
        }
    }

    /** Receives the log's entries, on the log's thread. */
    private final class EntryListener implements Follower {
        @Override
        public void entry(Entry entry) {
            hasReceivedEntry = true;
            withParticipant(participant -> participant.onEntry(entry, adapter.now()));
            adapter.scheduleNext();
            report(adapter.with(LogParticipant::progress));
        }

        @Override
        public void ended(BackendUnavailableException why) {
            if (why.getCause() instanceof BackendBugException marker) {
                Throwable bug = Objects.requireNonNull(marker.getCause());
                adapter.recordFailure(adapter.client().bugs().unavailable("Deliver", bug));
            }
            withParticipant(participant -> participant.unfollowed(adapter.now()));
            adapter.scheduleNext();
        }
    }

    /** Logs the catch-up progress periodically, and logs once that the participant has stopped. */
    private void report(Progress progress) {
        String report = catchUp.report(progress, adapter.now());
        if (report != null) {
            LOG.log(Level.INFO, report);
        }
        boolean stopped = progress.phase() == Phase.STOPPED;
        if (stopped && !stopTold && stopErrors.tryAcquire(adapter.now())) {
            LOG.log(Level.ERROR, adapter.with(LogParticipant::stopped));
        }
        stopTold = stopped;
    }

    void close() {
        synchronized (guard) {
            closed = true;
        }
        endDelivery();
    }
}
