package io.locker.jdbc.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the watchdogs of this machine: processes that stop the work of a session whose own process has died.
 *
 * <p>Such a session keeps its locks until its watchdog has ended, but no longer than its lease. A watchdog cannot
 * inherit the session's file lock, so it names the session in an argument, which Linux shows to all users and removes
 * with the process. A client in another container does not see it.
 */
public final class SessionWatchdogs {
    private static final String PREFIX = "lock-session=";

    private SessionWatchdogs() {}

    /** Returns the argument that makes a process the watchdog of a session. */
    public static String argument(String session) {
        return PREFIX + session;
    }

    /** Returns the sessions that have a watchdog. Reads a file for each process of the machine. */
    static Set<String> watchedSessions() {
        Set<String> sessions = new HashSet<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                for (String argument : arguments(process)) {
                    if (argument.startsWith(PREFIX)) {
                        sessions.add(argument.substring(PREFIX.length()));
                    }
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // A system without /proc has no watchdogs.
        }
        return sessions;
    }

    private static String[] arguments(Path process) {
        try {
            return Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1)
                    .split("\0", -1);
        } catch (IOException ended) {
            return new String[0];
        }
    }
}
