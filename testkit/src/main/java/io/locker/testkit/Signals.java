package io.locker.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Sends signals to the processes of a test. */
public final class Signals {
    private Signals() {}

    /**
     * Sends a signal through the shell. After {@code STOP} it {@linkplain #awaitStopped waits for the effect}.
     *
     * @param name the signal, such as {@code TERM}
     * @param pid a process id, or the negated id of a process group
     */
    public static void send(String name, long pid) {
        if (TestProcess.command("sh", "-c", "kill -s " + name + " -- " + pid)
                        .run()
                        .exitCode()
                != 0) {
            throw new AssertionError("The signal could not be sent. signal=" + name + " pid=" + pid);
        }
        if (name.equals("STOP")) {
            awaitStopped(pid);
        }
    }

    /**
     * Waits until {@code STOP} has reached every thread, because on a busy machine some threads keep running for a
     * while. Returns at once where there is no {@code /proc}.
     *
     * @param pid the id of a process that was sent the signal
     */
    public static void awaitStopped(long pid) {
        Await.until("process " + pid + " stops", () -> {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
                return threads.noneMatch(Signals::runsOrSleeps);
            } catch (IOException | UncheckedIOException gone) {
                return true;
            }
        });
    }

    private static boolean runsOrSleeps(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            String afterName = stat.substring(stat.lastIndexOf(')') + 1);
            return afterName.startsWith(" R") || afterName.startsWith(" S");
        } catch (IOException gone) {
            return false;
        }
    }
}
