package io.locker.cli.run;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.Loss;

/** What the main thread waits for while it waits for the lock and while the command runs. */
sealed interface RunEvent {
    /**
     * A signal for this process.
     *
     * @param name without {@code SIG}
     * @param at when it was heard, on the clock of {@link System#nanoTime()}
     */
    record Signalled(String name, int number, long at) implements RunEvent {}

    /** The lock is ours. */
    record Granted(Hold hold) implements RunEvent {}

    /** The lock will not be ours. */
    record NotGranted(Throwable why) implements RunEvent {}

    /** A look at the lock that we wait for. */
    record Seen(LockInfo info) implements RunEvent {}

    /** The check for dead holders and waiters has ended. */
    record SessionsChecked() implements RunEvent {}

    /** The lease is about to end, because it could not be renewed. */
    record InDanger() implements RunEvent {}

    /** The lock was lost. */
    record Lost(Loss loss) implements RunEvent {}

    /** The command ended. After a signal, its exit code is 128 plus the signal's number. */
    record Ended(int exitCode) implements RunEvent {}

    /** The claim failed, and the client sends it again. */
    record Retrying(LockException failure) implements RunEvent {}
}
