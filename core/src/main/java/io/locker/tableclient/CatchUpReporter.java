package io.locker.tableclient;

import io.locker.tableclient.LogParticipant.Phase;
import io.locker.tableclient.LogParticipant.Progress;
import org.jspecify.annotations.Nullable;

/** Reports progress periodically while a participant catches up with its log. */
public final class CatchUpReporter {
    private static final long BETWEEN_REPORTS = 2_000_000_000L;

    private boolean going;
    private long toldAt;
    private long told;

    /** Returns a log message with the progress and its rate; null if one was returned recently, or none is needed. */
    public @Nullable String report(Progress progress, long now) {
        if (progress.phase() != Phase.CATCHING_UP) {
            going = false;
            return null;
        }
        long passed = now - toldAt;
        if (going && passed < BETWEEN_REPORTS) {
            return null;
        }
        String report = going
                ? "Catching up with the log. applied=" + progress.applied() + " target=" + progress.target()
                        + " perSecond=" + (progress.applied() - told) * 1_000_000_000L / passed
                : null;
        going = true;
        toldAt = now;
        told = progress.applied();
        return report;
    }
}
