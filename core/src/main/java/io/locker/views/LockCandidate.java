package io.locker.views;

import io.locker.api.AcquireOptions;
import io.locker.api.Candidate;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One candidate: a thread that waits for the lock, leads, and waits again, until the candidate leaves. */
final class LockCandidate implements Candidate {
    /** The backend is asked again through outages for as long as a claim waits; that must not end. */
    private static final Duration FOR_EVER = Duration.ofDays(3650);

    /** How long to leave a backend alone that refuses the candidate until somebody mends something. */
    private static final Duration REFUSED = Duration.ofSeconds(10);

    private final LockElection election;
    private final AcquireOptions options;
    private final Election.Body body;
    private final TimeSource time;
    private final Thread thread = LockElection.thread("locker-candidate", this::stand);
    private final ReentrantLock guard = new ReentrantLock();
    private final PollLoopStopSignal leaving;
    private final CompletableFuture<@Nullable Void> gone = new CompletableFuture<>();
    private volatile @Nullable HeldLeadership current;
    private boolean waits;
    private int failures;
    private long passed;

    /**
     * Makes a candidate that does not stand yet.
     *
     * @param election where it stands
     * @param options how to take the lock; their purpose is the name of the candidate
     * @param body what to do while it leads
     */
    LockCandidate(LockElection election, AcquireOptions options, Election.Body body) {
        this.election = election;
        this.options = options.waitAtMost(FOR_EVER);
        this.body = body;
        time = election.settings().time();
        leaving = new PollLoopStopSignal(time);
    }

    LockCandidate start() {
        thread.start();
        return this;
    }

    private void stand() {
        try {
            Hold hold = awaitTurn();
            while (hold != null) {
                if (letsPass(hold)) {
                    hold.close();
                } else {
                    lead(hold);
                    leaving.pause(election.settings().lookAgain());
                }
                hold = awaitTurn();
            }
        } finally {
            leaving.give();
            gone.complete(null);
        }
    }

    /** Waits for the lock; null once the candidate leaves. */
    private @Nullable Hold awaitTurn() {
        while (mayWait(true)) {
            try {
                Hold hold = election.turns().await(options);
                failures = 0;
                return hold;
            } catch (InterruptedException left) {
                // The candidate leaves; if it does not, a stranger interrupted its thread, and it stands again.
            } catch (IllegalStateException clientClosed) {
                leaving.give();
            } catch (RuntimeException failure) {
                refused(failure);
            } finally {
                boolean unused = mayWait(false);
            }
        }
        return null;
    }

    /** Begins or ends to wait, which {@link #close()} interrupts and nothing else. */
    private boolean mayWait(boolean begins) {
        guard.lock();
        try {
            waits = begins && !leaving.isGiven();
            boolean unused = Thread.interrupted();
            return waits;
        } finally {
            guard.unlock();
        }
    }

    /** The first failure may only say that the client is being closed, which the next attempt hears for certain. */
    private void refused(RuntimeException failure) {
        failures++;
        if (failures > 1) {
            ElectionFailureLogger.warn(
                    "A candidate cannot stand, and tries again. election=" + election.name() + " candidate=" + name(),
                    failure);
            leaving.pause(REFUSED);
        }
    }

    /** Whether the last leader wants another candidate. Each leader is obeyed once: the other one may be gone. */
    private boolean letsPass(Hold hold) {
        Optional<LeaderAttachment> wanted = LeaderAttachment.of(hold.attached()).filter(note -> note.passesBy(name()));
        long by = wanted.map(note -> note.token().value()).orElse(passed);
        boolean isNew = by != passed;
        passed = by;
        return isNew;
    }

    private void lead(Hold hold) {
        HeldLeadership mine = new HeldLeadership(election, hold);
        current = mine;
        if (leaving.isGiven()) {
            leave(mine);
        }
        mine.run(body);
        current = null;
    }

    private static void leave(HeldLeadership leadership) {
        leadership.end(new LeadershipEnd(LeadershipEnd.Reason.LEFT, Optional.empty()), null);
    }

    @Override
    public String name() {
        return options.purpose();
    }

    @Override
    public Optional<Leadership> leadership() {
        return Optional.<Leadership>ofNullable(current)
                .filter(leadership -> leadership.end().isEmpty());
    }

    @Override
    public boolean hasLeft() {
        return leaving.isGiven();
    }

    @Override
    public void close() {
        leaving.give();
        guard.lock();
        try {
            if (waits) {
                thread.interrupt();
            }
        } finally {
            guard.unlock();
        }
        HeldLeadership leads = current;
        if (leads != null) {
            leave(leads);
        }
        if (!Thread.currentThread().equals(thread)) {
            LockElection.Settings settings = election.settings();
            long atMost = settings.lease().plus(settings.requestTimeout()).toNanos();
            boolean unused = time.await(time.nanos() + atMost, gone);
        }
    }

    @Override
    public String toString() {
        return "Candidate[name=" + name() + " election=" + election.name() + " left=" + hasLeft() + "]";
    }
}
