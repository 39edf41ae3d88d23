package io.locker.server.engine;

import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The single release that an idle leader has accepted before appending it to the log. It stays in the backlog and goes
 * with the next entry, so a client that takes one lock after another waits for the disk once in a cycle.
 *
 * <p>No client of this node can tell that the release is late: every later command follows it in the log, and reads
 * wait for it. Its call is answered only when it is applied, so the client repeats it if this node fails before.
 *
 * <p>A release is deferred only if its outcome is certain, and the client has opted in with {@code may_defer}. Only a
 * back-up, the status and the metrics may still show the hold.
 *
 * <p>If no next entry comes, the leader writes the release after 20 ms.
 */
final class DeferredRelease {
    /** How long a release waits for other commands to share its entry, in nanoseconds. */
    static final long LONGEST_DELAY = 20_000_000L;

    /**
     * The maximum age, in microseconds, of the latest entry that a majority has accepted. That is well below the usual
     * election timeout, so it is unlikely that another leader has broken the hold.
     */
    static final long FRESH_MICROS = 100_000L;

    /** How long a node defers no releases once it prepares a leadership transfer, in nanoseconds. */
    static final long PAUSE = 5_000_000_000L;

    private final AppendBacklog backlog;
    private final List<Runnable> waiting = new ArrayList<>();
    private OptionalLong pausedAt = OptionalLong.empty();
    private @Nullable ClientCall accepted;
    private long appendAt;

    DeferredRelease(AppendBacklog backlog) {
        this.backlog = backlog;
    }

    /** Accepts a release if it is the only call in the backlog and its reply is already certain. */
    void acceptIfAlone(LockTable table, long time, long now) {
        ClientCall only = backlog.onlyCall();
        if (accepted == null
                && only != null
                && only.call() instanceof ServiceCall.ExecuteCommand carry
                && carry.mayDefer()
                && carry.command() instanceof Command.Release release
                && backlog.latest() != 0
                && time - backlog.latest() < FRESH_MICROS
                && (pausedAt.isEmpty() || now - pausedAt.getAsLong() >= PAUSE)
                && table.isUncontended(release)) {
            accepted = only;
            appendAt = now + LONGEST_DELAY;
            only.connection().say(new ServiceMessage.ReleaseAccepted(carry.id()));
        }
    }

    /** Returns whether the backlog contains only the accepted release, and nothing is waiting for it. */
    boolean isWaitingAlone() {
        return accepted != null && is(backlog.onlyCall()) && waiting.isEmpty();
    }

    /** Returns the time at which the release is appended in an entry of its own. */
    long appendAt() {
        return appendAt;
    }

    /** Returns whether a call is the accepted release. */
    @SuppressWarnings("ReferenceEquality") // calls are compared by identity
    boolean is(@Nullable ClientCall call) {
        return call != null && call == accepted;
    }

    /** Accepts no further release for a while. */
    void pause(long now) {
        pausedAt = OptionalLong.of(now);
    }

    /** Runs an action once the accepted release is applied or has failed; immediately if there is none. */
    void afterwards(Runnable act) {
        if (accepted == null) {
            act.run();
        } else {
            waiting.add(act);
        }
    }

    /** Returns the number of actions that wait for the release. */
    int waiting() {
        return waiting.size();
    }

    /** Called when the release has been applied, or has failed on this node. */
    void end() {
        accepted = null;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }
}
