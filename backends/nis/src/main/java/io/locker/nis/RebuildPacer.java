package io.locker.nis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a writer that waits for the map asks the master for another build. This class is thread-safe.
 *
 * <p>A client cannot tell a build that was postponed from one that is slow, and each request starts a process that
 * stays on the master until it has had its turn. So a writer first waits for about as long as recent builds took, and
 * then twice as long each time. The slower the master becomes, the fewer requests it gets. Times are in nanoseconds.
 */
final class RebuildPacer {
    private static final long SHORTEST_WAIT = TimeUnit.MILLISECONDS.toNanos(80);

    /** Leaves time for one request within the default request timeout. */
    private static final long LONGEST_FIRST_WAIT = TimeUnit.SECONDS.toNanos(3);

    /** An estimate, which starts with a guess. */
    @GuardedBy("this")
    private long buildTime = TimeUnit.MILLISECONDS.toNanos(200);

    /** Returns the schedule of a writer that starts to wait now. */
    synchronized Wait begin() {
        return new Wait(Math.clamp(buildTime + buildTime / 2, SHORTEST_WAIT, LONGEST_FIRST_WAIT));
    }

    /** The estimate rises at once and falls slowly, because a build that was nearly over looks short. */
    private synchronized void learn(long sample) {
        buildTime = Math.max(sample, buildTime - buildTime / 4);
    }

    /** The schedule of one writer. */
    final class Wait {
        private final long first;
        private long pause;
        private long due;

        private Wait(long first) {
            this.first = first;
            pause = first;
            due = first;
        }

        /** Returns whether the writer, having waited for the given time, is to ask for a build now. */
        boolean takeTurn(long waited) {
            if (waited < due) {
                return false;
            }
            pause *= 2;
            due = waited + pause;
            return true;
        }

        /** Records that the wait is over, whether the map has changed or the request has timed out. */
        void end(long waited) {
            learn(due == first ? waited : waited - first);
        }
    }
}
