package io.locker.cli.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A process beside the command that does nothing, and by whose death it is known that a signal went to everybody.
 *
 * <p>The keyboard of a terminal, a terminal that is closed, {@code systemctl stop}, {@code timeout} and the end of a CI
 * job signal all processes of a job, others only this one. Nobody tells who sent a signal, or to whom else. But whoever
 * signals all signals the witness too, and it dies of that. A command that has the signal must not get it again: many
 * programs take the second for "at once".
 *
 * <p>The command can still receive a signal twice: if the signal comes just as the command starts, if the command has
 * left its process group, or if a supervisor takes over 0.2 s to signal all processes.
 */
final class GroupSignalDetector implements AutoCloseable {
    /** The witness, which exits when this process does, because its input ends. A signal leaves no core file. */
    private static final List<String> IDLE = List.of("/bin/sh", "-c", "ulimit -c 0; exec cat");

    /** The time for a supervisor that signals one process after another to reach the witness. */
    private static final long GRACE = TimeUnit.MILLISECONDS.toNanos(200);
    /** For so long after a witness died the next one may not be there, and some send two signals at once. */
    private static final long BLIND = TimeUnit.SECONDS.toNanos(1);

    private static final long LONGEST_DYING = TimeUnit.SECONDS.toNanos(5);
    private static final int SIGNALLED = 128;

    private final ReentrantLock guard = new ReentrantLock();
    private final Condition died = guard.newCondition();

    @GuardedBy("guard")
    private @Nullable Process process;

    @GuardedBy("guard")
    private @Nullable Long diedAt;

    private volatile boolean closed;

    private GroupSignalDetector() {}

    /**
     * Starts a witness, without waiting for it. Call this after the command has started: an earlier witness could die
     * of a signal that the command never got, and nobody would forward that. In this order, a signal in between arrives
     * twice.
     */
    static GroupSignalDetector start() {
        GroupSignalDetector witness = new GroupSignalDetector();
        witness.replaceLater();
        return witness;
    }

    private void replaceLater() {
        DaemonThreads.start("locker-witness", this::replace);
    }

    private void replace() {
        guard.lock();
        try {
            if (closed) {
                return;
            }
            Process started = new ProcessBuilder(IDLE)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            process = started;
            if (closed) {
                started.destroyForcibly();
            }
            CompletableFuture<Void> _ = started.onExit().thenAccept(this::ended);
        } catch (IOException e) {
            // Without one, every signal is passed on.
            process = null;
        } finally {
            guard.unlock();
        }
    }

    private void ended(Process ended) {
        guard.lock();
        try {
            process = null;
            if (closed || ended.exitValue() <= SIGNALLED) {
                return;
            }
            diedAt = System.nanoTime();
            died.signalAll();
        } finally {
            guard.unlock();
        }
        replaceLater();
    }

    /** Says whether a signal went to all processes of this job, as far as is known; if not, that takes a moment. */
    boolean wasSentToGroup(Signalled signal) throws InterruptedException {
        long end = signal.at() + GRACE;
        guard.lock();
        try {
            while (diedAt == null || diedAt - (signal.at() - BLIND) < 0) {
                long now = System.nanoTime();
                boolean dying = now - end >= 0 && now - end < LONGEST_DYING && isDying();
                if (now - end >= 0 && !dying) {
                    return false;
                }
                died.awaitNanos(dying ? GRACE : end - now);
            }
            return true;
        } finally {
            guard.unlock();
        }
    }

    /** Returns without waiting whether a signal has just reached the witness. */
    boolean hasBeenSignalled() {
        guard.lock();
        try {
            return (diedAt != null && System.nanoTime() - diedAt < BLIND) || isDying();
        } finally {
            guard.unlock();
        }
    }

    /**
     * On a busy machine, a process may have a signal and no processor to die on. Its handle asks the system whether it
     * is gone; the {@link Process} learns that later.
     */
    @GuardedBy("guard")
    private boolean isDying() {
        Process present = process;
        return present != null
                && (LinuxProcessInfo.hasUnseenSignal(present.pid())
                        || !present.toHandle().isAlive());
    }

    /** Does not block. A witness that is just starting is ended by the thread that starts it. */
    @Override
    public void close() {
        closed = true;
        if (guard.tryLock()) {
            try {
                if (process != null) {
                    process.destroyForcibly();
                }
            } finally {
                guard.unlock();
            }
        }
    }
}
