package io.locker.testsupport.sim.world;

import io.locker.internal.failure.RetryPolicy;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.SessionLifecycle;
import io.locker.spi.StoreSessions.NewSession;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A session of a simulated process, as its holders see it. */
public final class ClientSession implements HoldChecker.Validity {
    private final SessionLifecycle keeper;
    private final LocalClock clock;
    private final Set<PlantedBug> bugs;
    private final long length;
    private final long margin;
    private boolean judged = true;
    private boolean lossTold;
    /** Whether the session has opened, and neither the backend nor its owner has ended it. */
    private boolean mayBlockLocks;
    /** Until when the holds of a client with a planted bug are taken for good beyond the keeper's deadline. */
    private long believed;

    private long sentAt;
    private long claims;

    /**
     * Creates a session that is not open yet.
     *
     * @param session the session to open
     * @param clock the clock of its process
     * @param bugs the bugs to plant
     */
    public ClientSession(NewSession session, LocalClock clock, Set<PlantedBug> bugs) {
        this.clock = clock;
        this.bugs = bugs;
        length = session.timeToLive().toNanos();
        margin = SessionLifecycle.marginOf(session.timeToLive());
        keeper = new SessionLifecycle(session, session.timeToLive(), clock.now());
        believed = clock.now();
    }

    /**
     * Returns the id of this session.
     *
     * @return its id
     */
    public String id() {
        return keeper.id();
    }

    /**
     * Returns the next claim number.
     *
     * @return a number never used before in this session
     */
    public long nextClaim() {
        claims++;
        return claims;
    }

    /**
     * Returns the request to send to the store now, if any.
     *
     * @return the request, or null if there is nothing to send now
     */
    public @Nullable BackendRequest next() {
        if (outlives()) {
            return null;
        }
        long now = clock.now();
        BackendRequest request = keeper.next(now);
        sentAt = request instanceof BackendRequest.Heartbeat || request instanceof BackendRequest.OpenSession
                ? now
                : sentAt;
        return request;
    }

    /**
     * Handles the response to the request that {@link #next} returned.
     *
     * @param response the response
     */
    public void answer(BackendResponse response) {
        boolean wasNew = keeper.phase() == SessionLifecycle.Phase.NEW;
        keeper.answer(response, clock.now());
        mayBlockLocks = wasNew ? isAlive() : mayBlockLocks && !(keeper.isEnded() && isFromBackend(response));
        if (mayBlockLocks && keeper.isEnded()) {
            throw new Violation(
                    CheckedProperty.LOST_SESSION_CLOSED, "A process has left its lost session open. session=" + id());
        }
        if (response instanceof BackendResponse.Alive answer && !answer.alive()) {
            believed = clock.now();
        }
        if (response instanceof BackendResponse.Alive answer && answer.alive()) {
            if (bugs.contains(PlantedBug.LEASE_FROM_REPLY)) {
                believed = clock.now() + length - margin;
            } else if (bugs.contains(PlantedBug.NO_MARGIN)) {
                believed = sentAt + length;
            } else if (bugs.contains(PlantedBug.NO_DEADLINE)) {
                believed = sentAt + 2 * length;
            }
        }
    }

    private static boolean isFromBackend(BackendResponse response) {
        return !(response instanceof BackendResponse.Failed failed && RetryPolicy.mayPass(failed.why()));
    }

    /** Handles an unsolicited notification from the backend that this session has ended. */
    public void endedAtBackend() {
        keeper.endedAtBackend(clock.now());
        mayBlockLocks = false;
        believed = clock.now();
    }

    /**
     * Handles a response that arrived after its request timed out; a planted bug mistakes it for the response to the
     * latest request.
     *
     * @param response the response
     */
    public void lateAnswer(BackendResponse response) {
        if (bugs.contains(PlantedBug.LEASE_FROM_RETRY)
                && response instanceof BackendResponse.Alive answer
                && answer.alive()) {
            believed = sentAt + length - margin;
        }
    }

    /** Closes this session at its owner's request. */
    public void close() {
        keeper.close(clock.now());
        mayBlockLocks = false;
        believed = clock.now();
    }

    /**
     * Returns the time at which to call {@link #next} again.
     *
     * @return the time on the clock of the process
     */
    public long due() {
        return outlives() ? believed : keeper.due(clock.now());
    }

    /** Whether it is over for its keeper and not for its holders, if that is the bug. */
    private boolean outlives() {
        long now = clock.now();
        boolean over = keeper.phase() == SessionLifecycle.Phase.LOST || now - keeper.deadline() >= 0;
        return over && now - believed < 0;
    }

    /**
     * Returns whether this session has ended and needs no further requests.
     *
     * @return true if the backend knows that the session has ended, or will detect that by itself
     */
    public boolean isEnded() {
        boolean told =
                lossTold || keeper.phase() != SessionLifecycle.Phase.LOST || bugs.contains(PlantedBug.LOSS_UNTOLD);
        return keeper.isEnded() && told;
    }

    @Override
    public boolean isValid() {
        return holdDeadline() - clock.now() > 0;
    }

    /** The deadline that its holds go by, which a planted bug may have extended. */
    long holdDeadline() {
        boolean extended = keeper.phase() != SessionLifecycle.Phase.CLOSED && believed - deadline() > 0;
        return extended ? believed : deadline();
    }

    /** Until when its holds are good, on the clock of its process. */
    long deadline() {
        return isAlive() ? keeper.deadline() : clock.now();
    }

    @Override
    public boolean isJudged() {
        return judged;
    }

    /** Records a fault that no lease can survive. */
    public void forgive() {
        judged = false;
    }

    /**
     * Returns whether this session is open and not lost.
     *
     * @return true if the session is open and not lost
     */
    public boolean isAlive() {
        return keeper.phase() == SessionLifecycle.Phase.ALIVE;
    }

    /**
     * Returns whether the loss of this session must be reported now, which is true at most once.
     *
     * @return true if the session is lost and the loss has not been reported yet
     */
    public boolean tellsLoss() {
        boolean over = keeper.phase() == SessionLifecycle.Phase.LOST && clock.now() - believed >= 0;
        if (lossTold || !over || bugs.contains(PlantedBug.LOSS_UNTOLD)) {
            return false;
        }
        lossTold = true;
        if (bugs.contains(PlantedBug.LOST_SESSION_LEFT_OPEN)) {
            keeper.close(clock.now());
        }
        return true;
    }
}
