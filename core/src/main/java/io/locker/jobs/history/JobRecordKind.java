package io.locker.jobs.history;

import io.locker.api.LockInfo;
import io.locker.api.LockName;
import java.util.stream.Stream;

/**
 * The records of a job. Each is the value of a lock of its own. The names have a suffix instead of a prefix, so that
 * access rules for a prefix cover all of them.
 */
public enum JobRecordKind {
    /** The {@link JobHistory}. */
    RUNS("runs"),
    /** The ticks that have started. */
    TICKS("ticks"),
    /** The last run of a fixed rate or delay. */
    INTERVAL("interval"),
    /** The announced and the missed ticks, and the pause. */
    SCHEDULE("schedule");

    /** The purpose with which a client holds the lock of a record while it writes. */
    static final String WRITER_PURPOSE = "job history";

    private final String word;

    JobRecordKind(String word) {
        this.word = word;
    }

    /** Returns whether a lock has the name and the value of any record of a job. */
    public static boolean isAnyStoredIn(LockInfo lock) {
        return lock.value().isPresent() && Stream.of(values()).anyMatch(kind -> kind.isStoredIn(lock));
    }

    /** Returns whether a claim on a lock has the name and the purpose with which a client writes any record. */
    public static boolean isAnyWrittenBy(LockName lock, String purpose) {
        return purpose.equals(WRITER_PURPOSE)
                && Stream.of(values()).anyMatch(kind -> lock.value().endsWith(kind.suffix()));
    }

    boolean isStoredIn(LockInfo lock) {
        return lock.value().filter(value -> matches(lock.name(), value.text())).isPresent();
    }

    /** Returns whether the name of a lock, and the beginning of its value, are those of such a record. */
    public boolean matches(LockName lock, String value) {
        return lock.value().endsWith(suffix()) && value.startsWith(header());
    }

    String suffix() {
        return "~" + word;
    }

    /** Returns the text with which a value begins. */
    public String header() {
        return "locker " + word + "/1 ";
    }

    LockName lockOf(LockName job) {
        return lockBeside(job, suffix());
    }

    /** Returns the name of a lock that belongs to a job. */
    public static LockName lockBeside(LockName job, String suffix) {
        try {
            return new LockName(job.value() + suffix);
        } catch (IllegalArgumentException tooLong) {
            return new LockName(LockName.encode(job.value() + suffix).value() + suffix);
        }
    }
}
