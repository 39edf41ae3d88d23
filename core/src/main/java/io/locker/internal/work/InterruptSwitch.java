package io.locker.internal.work;

import java.util.regex.Pattern;

/**
 * Lets a framework tell a client that an interrupt would close a database of this process. Each lock of a client
 * implements it. An interrupt closes a {@code FileChannel} for all its users, and H2 has one for all connections.
 */
public interface InterruptSwitch {
    /**
     * H2's file systems {@code async:} and {@code retry:} survive an interrupt, and the others named here have no file.
     */
    Pattern H2_FILE =
            Pattern.compile("(?i)jdbc:h2:(?!tcp:|ssl:|mem:)(?!(\\w+:)*(async|retry|memFS|memLZF|nioMemFS|nioMemLZF):)");

    /** A backend that may keep its data in such a file. */
    interface Store {
        /** Returns whether an interrupt of any thread that uses the database would close it. */
        boolean isClosedByInterrupt();
    }

    /** Returns whether an interrupt would close the database with a JDBC URL. */
    static boolean closes(String url) {
        return H2_FILE.matcher(url).lookingAt();
    }

    /** From now on, no loss of this client's holds interrupts work. */
    void turnOffInterruptOnLoss();
}
