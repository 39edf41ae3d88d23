package io.locker.linkage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/** Runs cases, and prints one line for each. Only a case that fails shows its output. */
final class Report {
    static final PrintStream OUT = System.out;

    private static final Pattern LINKAGE_ERROR =
            Pattern.compile("(NoClassDefFound|NoSuchMethod|NoSuchField|AbstractMethod|ClassChange|Linkage)Error");
    private static final Logger LOCKER = Logger.getLogger("io.locker");

    private final AtomicInteger passed = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();

    interface Case {
        void run() throws Exception;
    }

    void check(String title, Case work) {
        check(title, work, new ByteArrayOutputStream());
    }

    private void check(String title, Case work, ByteArrayOutputStream output) {
        long start = System.nanoTime();
        if (succeeds(title, work, output)) {
            passed.incrementAndGet();
            OUT.printf("passed %5d ms  %s%n", (System.nanoTime() - start) / 1_000_000, title);
        }
    }

    /** Runs work that prepares and checks cases, and is reported only if it fails. */
    void supervise(String title, Case work) {
        succeeds(title, work, new ByteArrayOutputStream());
    }

    private boolean succeeds(String title, Case work, ByteArrayOutputStream output) {
        try {
            work.run();
            return true;
        } catch (Throwable failure) {
            failed.incrementAndGet();
            failure.printStackTrace(new PrintStream(output, true, UTF_8));
            Throwable cause = failure;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            String why = cause.toString().lines().findFirst().orElseThrow();
            OUT.print("[ERROR] " + title + ": " + why + "\n"
                    + output.toString(UTF_8).indent(4));
            return false;
        }
    }

    /** Runs a program in this JVM. It also fails if Locker logs a linkage error, or a thread dies of one. */
    void checkProgram(String title, Case program) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        System.setErr(System.out);
        Witness witness = new Witness();
        LOCKER.addHandler(witness);
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> witness.note("" + thread, failure));
        Case watched = () -> {
            program.run();
            if (!witness.errors.isEmpty()) {
                throw new AssertionError("A linkage error has reached no caller. errors=" + witness.errors);
            }
        };
        check(title, watched, output);
        LOCKER.removeHandler(witness);
    }

    /** Prints the totals, and returns whether all cases have passed. */
    boolean end() {
        OUT.println(passed + " passed, " + failed + " failed");
        return failed.get() == 0 && passed.get() > 0;
    }

    private static final class Witness extends Handler {
        final List<String> errors = new CopyOnWriteArrayList<>();

        void note(String message, Throwable failure) {
            StringBuilder text = new StringBuilder("" + message);
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                text.append(' ').append(cause);
            }
            if (LINKAGE_ERROR.matcher(text).find()) {
                errors.add(text.toString());
            }
        }

        @Override
        public void publish(LogRecord record) {
            note(record.getMessage(), record.getThrown());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
