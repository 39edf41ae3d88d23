package io.locker.cli.support;

/** The command's own exit codes, which follow {@code sysexits.h} and shell conventions where possible. */
public final class ExitCode {
    /** Success. */
    public static final int OK = 0;
    /** A check of {@code locker jobs} or {@code doctor} failed, or an act of {@code demo} did not go as planned. */
    public static final int UNEXPECTED = 1;
    /** The command line is invalid. */
    public static final int USAGE = 64;
    /** The backend cannot be reached or used. */
    public static final int UNAVAILABLE = 69;
    /** An internal error. */
    public static final int INTERNAL = 70;
    /** The output could not be written. */
    public static final int IO_ERROR = 74;
    /** The lock is busy, the wait timed out, or the queue is full. */
    public static final int BUSY = 75;
    /** The request is not permitted for this lock or this caller. */
    public static final int NOT_PERMITTED = 77;
    /** The configuration is invalid, such as an unknown address or a missing helper program. */
    public static final int CONFIGURATION = 78;
    /** The lock was lost while the command ran. */
    public static final int LOCK_LOST = 79;
    /** The command was found but cannot be executed. */
    public static final int CANNOT_EXECUTE = 126;
    /** The command was not found. */
    public static final int NOT_FOUND = 127;

    private static final int SIGNAL = 128;

    private ExitCode() {}

    /** Returns the exit code that shells use for termination by a signal. */
    public static int ofSignal(int number) {
        return SIGNAL + number;
    }
}
