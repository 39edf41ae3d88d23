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
 * The one release that a quiet leader has accepted ahead of the log. It stays in the backlog and goes with the next
 * entry, so a client that takes one lock after another waits for the disk once in a cycle.
 *
 * <p>No client of this node can tell that the release is late: every later command follows it in the log, and reads
 * wait for it. Its call is answered only when it is applied, so the client repeats it if this node fails before.
 */
final class DeferredRelease {
    /** For how many nanoseconds a release waits for company. */
    static final long LONGEST_DELAY = 20_000_000L;

    /**
     * A majority must have taken an entry that is at most so many microseconds old. That is well below the usual
     * election timeout, so it is unlikely that another leader has broken the hold.
     */
    static final long FRESH_MICROS = 100_000L;

    /** For so many nanoseconds a node that is about to hand over accepts nothing. */
    static final long PAUSE = 5_000_000_000L;

    private final AppendBacklog backlog;
    private final List<Runnable> waiting = new ArrayList<>();
    private OptionalLong pausedAt = OptionalLong.empty();
    private @Nullable ClientCall accepted;
    private long appendAt;

    DeferredRelease(AppendBacklog backlog) {
        this.backlog = backlog;
    }

    /** Accepts a release if it is all that the backlog has, and if the table leaves no doubt about its reply. */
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

    /** Whether the backlog has nothing but the accepted release, and nobody waits for that. */
    boolean isWaitingAlone() {
        return accepted != null && is(backlog.onlyCall()) && waiting.isEmpty();
    }

    /** When the release goes into an entry of its own. */
    long appendAt() {
        return appendAt;
    }

    /** Whether a call is the accepted release. */
    @SuppressWarnings("ReferenceEquality") // there is one object for each call
    boolean is(@Nullable ClientCall call) {
        return call != null && call == accepted;
    }

    /** Accepts no further release for a while. */
    void pause(long now) {
        pausedAt = OptionalLong.of(now);
    }

    /** Does something once the accepted release is applied or has failed; at once if there is none. */
    void afterwards(Runnable act) {
        if (accepted == null) {
            act.run();
        } else {
            waiting.add(act);
        }
    }

    /** How many wait for the release. */
    int waiting() {
        return waiting.size();
    }

    /** The release was applied, or will not be here. */
    void end() {
        accepted = null;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }
}
