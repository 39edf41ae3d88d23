package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.clients.Competitor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Takes one lock, and prints the processor time that its JVM has used until then. It loads little else. */
public final class FirstLockProgram {
    /** Starts the line that has the result. */
    static final String RESULT = "processor-millis=";

    // These are the positions of utime and stime after the program's name, and their unit; see proc(5).
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;
    private static final int MILLIS_PER_TICK = 10;

    private FirstLockProgram() {}

    /**
     * Runs the program, and ends the JVM whatever threads the client has started.
     *
     * @param args the constant of the competitor, the address, and the name of a free lock
     */
    public static void main(String[] args) {
        try {
            ComparedLock lock = Competitor.valueOf(args[0])
                    .open(args[1], ClientOptions.DEFAULTS)
                    .lock(args[2]);
            lock.acquire();
            System.out.println(RESULT + processorMillis());
            lock.release();
        } catch (Exception | Error e) {
            e.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    /** Includes the threads that have ended. */
    private static long processorMillis() throws IOException {
        try (InputStream in = new FileInputStream("/proc/self/stat")) {
            String line = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
            return MILLIS_PER_TICK * (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]));
        }
    }
}
