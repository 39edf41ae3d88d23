package io.locker.cli.run;

import io.locker.cli.support.Terminal;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The end of a command and all that came out of it: TERM, and KILL for what is still there after a grace.
 *
 * <p>A process that starts after TERM may be a step of a clean-up. It gets TERM only when all that were told have
 * ended.
 */
final class ProcessTreeTerminator {
    private static final long POLL_MILLIS = 20;
    /** How long to wait for the system to carry out KILL; a process in the middle of I/O may take its time. */
    private static final long KILL_MILLIS = 5000;

    private final ProcessTree tree;
    private final Set<ProcessHandle> told;
    private final Set<ProcessHandle> warned;
    /** The processes that are to end now; those that have started since are spared while one of these runs. */
    private Set<ProcessHandle> ending = Set.of();

    ProcessTreeTerminator(ProcessTree tree) {
        this(tree, Set.of(), Set.of());
    }

    /**
     * Creates a terminator that finishes what others have begun.
     *
     * @param told who has had TERM, and may be cleaning up: it gets KILL after the grace
     * @param warned who has had another signal that ends programs: it gets TERM after half of the grace
     */
    ProcessTreeTerminator(ProcessTree tree, Set<ProcessHandle> told, Set<ProcessHandle> warned) {
        this.tree = tree;
        this.told = new LinkedHashSet<>(told);
        this.warned = Set.copyOf(warned);
    }

    /**
     * Ends everything and returns when nothing is left.
     *
     * @param grace how long after TERM comes KILL
     */
    void end(Duration grace) throws InterruptedException {
        long start = System.nanoTime();
        long passed = 0;
        while (passed < grace.toNanos()) {
            if (tellToEnd(passed >= grace.toNanos() / 2)) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            passed = System.nanoTime() - start;
        }
        tellToEnd(true);
        kill();
    }

    /** Sends TERM to whoever is to end and has not had it, and returns whether nobody is left. */
    private boolean tellToEnd(boolean late) {
        Set<ProcessHandle> running = tree.running();
        if (Collections.disjoint(ending, running)) {
            ending = running;
        }
        for (ProcessHandle process : running) {
            if (ending.contains(process) && (late || !warned.contains(process)) && told.add(process)) {
                process.destroy();
            }
        }
        return running.isEmpty();
    }

    private void kill() throws InterruptedException {
        long start = System.nanoTime();
        Set<ProcessHandle> running = tree.running();
        while (!running.isEmpty() && System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(KILL_MILLIS)) {
            running.forEach(ProcessHandle::destroyForcibly);
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            running = tree.running();
        }
        if (!running.isEmpty()) {
            Terminal.say("Some processes of the command could not be killed. pids="
                    + running.stream().map(ProcessHandle::pid).toList());
        }
    }
}
