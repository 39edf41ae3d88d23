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
     * @param number its number on this system
     * @param at when it was heard, on the clock of {@link System#nanoTime()}
     */
    record Signalled(String name, int number, long at) implements RunEvent {}

    /**
     * The lock is ours.
     *
     * @param hold the hold
     */
    record Granted(Hold hold) implements RunEvent {}

    /**
     * The lock will not be ours.
     *
     * @param why what the client threw
     */
    record NotGranted(Throwable why) implements RunEvent {}

    /**
     * A look at the lock that we wait for.
     *
     * @param info what was seen
     */
    record Seen(LockInfo info) implements RunEvent {}

    /** The check for dead holders and waiters has ended. */
    record SessionsChecked() implements RunEvent {}

    /** The lease is about to end, because it could not be renewed. */
    record InDanger() implements RunEvent {}

    /**
     * The lock was lost.
     *
     * @param loss how
     */
    record Lost(Loss loss) implements RunEvent {}

    /**
     * The command ended.
     *
     * @param exitCode its exit code; 128 and the number for a signal
     */
    record Ended(int exitCode) implements RunEvent {}

    /** The claim failed, and the client sends it again. */
    record Retrying(LockException failure) implements RunEvent {}
}
