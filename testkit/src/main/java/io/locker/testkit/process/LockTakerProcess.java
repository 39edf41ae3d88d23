package io.locker.testkit.process;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A {@link LockTaker} in a separate process, which a test can send commands to, freeze and kill. */
public final class LockTakerProcess implements AutoCloseable {
    private final String holder;
    private final TestProcess process;
    private final List<Line> lines = new CopyOnWriteArrayList<>();

    /**
     * A line that the process printed.
     *
     * @param atNanos the arrival time, on this machine's monotonic clock
     * @param text the text of the line
     */
    public record Line(long atNanos, String text) {

        /**
         * Returns the fencing token in a line that has one.
         *
         * @return the token, the third word
         */
        public long token() {
            return Long.parseLong(text.split(" ", -1)[2]);
        }
    }

    private LockTakerProcess(String holder, TestProcess process) {
        this.holder = holder;
        this.process = process;
        Thread reader = new Thread(this::read, "reads-" + holder);
        reader.setDaemon(true);
        reader.start();
    }

    /**
     * Starts the program with the class path and the JDK of this process.
     *
     * @param address the address of the backend
     * @param holder the name of the holder, without spaces
     * @param lease the lease of its holds
     * @return the process, which may not be ready yet
     */
    public static LockTakerProcess start(String address, String holder, Duration lease) {
        return start(address, holder, lease, false);
    }

    /**
     * Starts a process whose client keeps the locks that it acquires repeatedly.
     *
     * @param address the address of the backend
     * @param holder the name of the holder
     * @param lease the lease of its holds
     * @return the process, which may not be ready yet
     */
    public static LockTakerProcess startKeeping(String address, String holder, Duration lease) {
        return start(address, holder, lease, true);
    }

    private static LockTakerProcess start(String address, String holder, Duration lease, boolean keepsLocks) {
        String[] arguments = {address, Long.toString(lease.toMillis()), holder, Boolean.toString(keepsLocks)};
        return new LockTakerProcess(
                holder,
                TestProcess.java(List.of("-Xmx96m"), LockTaker.class, arguments)
                        .pipeOutput()
                        .start());
    }

    private void read() {
        try (BufferedReader out = process.reader()) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                lines.add(new Line(System.nanoTime(), line));
            }
        } catch (IOException e) {
            lines.add(new Line(System.nanoTime(), "unreadable " + e.getMessage()));
        }
    }

    /**
     * Sends a command; see {@link LockTaker}.
     *
     * @param command one line
     */
    public void tell(String command) {
        try {
            process.type(command + "\n");
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException("The process no longer reads its input. " + said(), new IOException(e));
        }
    }

    /**
     * Waits for a line with the given prefix, among all lines since the process started.
     *
     * @param beginning the prefix
     * @return the first such line
     */
    public Line await(String beginning) {
        return await(beginning, Await.EVENTUALLY);
    }

    /**
     * Waits for a line with the given prefix, among all lines since the process started.
     *
     * @param beginning the prefix
     * @param atMost the timeout, after which the test fails with a message that shows the actual output
     * @return the first such line
     */
    public Line await(String beginning, Duration atMost) {
        try {
            Await.until(
                    atMost, holder + " says " + beginning, () -> find(beginning).isPresent());
        } catch (AssertionError late) {
            throw new AssertionError(
                    "The process did not print the expected line. awaited=" + beginning + " " + said(), late);
        }
        return find(beginning).orElseThrow();
    }

    /**
     * Sends a command and waits for its response.
     *
     * @param command one line
     * @param beginning the prefix of the response
     * @return the response; lines printed before the command are ignored
     */
    public Line ask(String command, String beginning) {
        int before = lines.size();
        tell(command);
        try {
            Await.until(
                    holder + " says " + beginning, () -> find(beginning, before).isPresent());
        } catch (AssertionError late) {
            throw new AssertionError(
                    "The process did not print the expected response. command=" + command + " " + said(), late);
        }
        return find(beginning, before).orElseThrow();
    }

    private Optional<Line> find(String beginning) {
        return find(beginning, 0);
    }

    private Optional<Line> find(String beginning, int from) {
        List<Line> now = List.copyOf(lines);
        return now.subList(from, now.size()).stream()
                .filter(line -> line.text().startsWith(beginning))
                .findFirst();
    }

    private String said() {
        return "holder=" + holder + " alive=" + process.isAlive() + " said="
                + lines.stream().map(Line::text).toList();
    }

    /** Kills the process forcibly, and waits for its end. */
    public void kill() {
        process.kill();
    }

    /** Freezes the process: none of its threads runs. */
    public void freeze() {
        process.signal("STOP");
    }

    /** Resumes a frozen process. */
    public void thaw() {
        process.signal("CONT");
    }

    /** Shuts the process down, so that it releases its holds. */
    public void quit() {
        tell("quit");
        process.awaitEnd();
    }

    /** Kills the process if it still runs. */
    @Override
    public void close() {
        process.close();
    }
}
