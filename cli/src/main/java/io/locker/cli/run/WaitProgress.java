package io.locker.cli.run;

import io.locker.api.LockInfo;
import io.locker.cli.support.HolderText;
import io.locker.cli.support.Terminal;
import java.time.Duration;
import java.util.List;

/**
 * Tells people how the wait goes: on a terminal one line that is written over each second, else a line at the start and
 * one each half minute. A job in the background of a terminal writes one plain line, because the last line there
 * belongs to somebody else.
 */
final class WaitProgress {
    private final String holder;
    private final boolean isQuiet;
    private final boolean rewrites;
    private boolean isShown;
    private boolean hasSpoken;

    /** Creates a line that is not shown yet, for the process that has named itself {@code holder}. */
    WaitProgress(String holder, boolean isQuiet) {
        this.holder = holder;
        this.isQuiet = isQuiet;
        this.rewrites = Terminal.canRewrite();
    }

    /** How long to pause between two looks. */
    Duration interval() {
        return Duration.ofSeconds(rewrites && !isQuiet ? 1 : 30);
    }

    void show(LockInfo seen) {
        if (isQuiet) {
            return;
        }
        String text = text(seen);
        isShown = rewrites && !isInBackground();
        if (isShown) {
            Terminal.rewrite("locker: " + text);
        } else if (!rewrites || !hasSpoken) {
            Terminal.say("Waiting for the lock. name=" + seen.name() + ": " + text);
        }
        hasSpoken = true;
    }

    private static boolean isInBackground() {
        return LinuxProcessInfo.isInBackground(ProcessHandle.current().pid());
    }

    /** Leaves the terminal as it was. */
    void clear() {
        if (isShown && !isInBackground()) {
            Terminal.erase();
        }
        isShown = false;
    }

    private String text(LockInfo seen) {
        return HolderText.ordinal(place(seen.waiters())) + " in line, " + HolderText.heldBy(seen.holders());
    }

    /** Returns the place in the queue, which is the last one until this process appears there. */
    private int place(List<LockInfo.Waiter> waiters) {
        for (int i = 0; i < waiters.size(); i++) {
            if (waiters.get(i).holder().equals(holder)) {
                return i + 1;
            }
        }
        return waiters.size() + 1;
    }
}
