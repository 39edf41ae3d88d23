package io.locker.server.tls;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.text.UserFile;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A value derived from files, which is reloaded when they change. Contents are compared, not timestamps, so every kind
 * of replacement is noticed. A change applies only after two identical reads, so partly written files are ignored. If
 * the files cannot be read, an error is logged and the previous value stays.
 */
public final class WatchedFiles<T> implements AutoCloseable {
    /** The default polling interval. */
    public static final Duration EVERY = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(WatchedFiles.class.getName());

    private final String what;
    private final List<Path> files;
    private final Reading<T> reading;
    private final ScheduledExecutorService timer;
    private List<byte[]> taken;
    private @Nullable List<byte[]> seen;
    private @Nullable List<byte[]> refused;
    private @Nullable String trouble;
    private volatile T value;
    private volatile Consumer<T> listener = fresh -> {};

    /** A function that derives a value from the contents of files. */
    public interface Reading<T> {
        /**
         * Derives the value from the bytes of each file.
         *
         * @throws IllegalArgumentException if the contents are invalid; the message gives the reason in one sentence
         */
        T of(List<byte[]> contents);
    }

    private WatchedFiles(String what, List<Path> files, Reading<T> reading) {
        this.what = what;
        this.files = List.copyOf(files);
        this.reading = reading;
        try {
            taken = readAll();
        } catch (IOException e) {
            throw new IllegalArgumentException(unreadable(e), e);
        }
        value = reading.of(taken);
        timer = Executors.newSingleThreadScheduledExecutor(task -> DaemonThreads.create("locker-files", task));
    }

    /**
     * Reads files, and starts polling them. The caller closes the result.
     *
     * @param what a description of the files, for messages
     * @param every the polling interval
     * @throws IllegalArgumentException if the files are unreadable or invalid
     */
    public static <T> WatchedFiles<T> open(String what, List<Path> files, Reading<T> reading, Duration every) {
        WatchedFiles<T> watched = new WatchedFiles<>(what, files, reading);
        long nanos = every.toNanos();
        var _ = watched.timer.scheduleWithFixedDelay(watched::poll, nanos, nanos, TimeUnit.NANOSECONDS);
        return watched;
    }

    /** Returns the value from the last successful read. */
    public T value() {
        return value;
    }

    /** Sets the listener for new values, replacing any earlier one. It is called on the polling thread. */
    public void onChange(Consumer<T> told) {
        listener = told;
    }

    private void poll() {
        try {
            compare();
        } catch (IOException e) {
            complain(unreadable(e), e);
        } catch (RuntimeException e) {
            refused = seen;
            complain(e.getMessage() + " kept=\"the previous contents\"", e);
        }
    }

    private void compare() throws IOException {
        List<byte[]> now = readAll();
        if (same(now, taken)) {
            seen = null;
            refused = null;
            trouble = null;
        } else if (!same(now, seen)) {
            seen = now;
        } else if (!same(now, refused)) {
            T fresh = reading.of(now);
            taken = now;
            value = fresh;
            trouble = null;
            LOG.log(Level.INFO, "Files were reloaded. what=\"" + what + "\" files=" + files);
            listener.accept(fresh);
        }
    }

    /** Logs each distinct problem only once, because every poll calls this method. */
    private void complain(String sentence, Throwable why) {
        if (!sentence.equals(trouble)) {
            trouble = sentence;
            LOG.log(Level.ERROR, sentence, why);
        }
    }

    private String unreadable(IOException why) {
        return "Files cannot be read. what=\"" + what + "\" files=" + files + " detail=" + why.getMessage();
    }

    private List<byte[]> readAll() throws IOException {
        List<byte[]> contents = new ArrayList<>(files.size());
        for (Path file : files) {
            try {
                contents.add(UserFile.bytes(file));
            } catch (IOException e) {
                throw new IOException(e.getMessage() + " file=" + file, e);
            }
        }
        return contents;
    }

    private static boolean same(List<byte[]> some, @Nullable List<byte[]> others) {
        if (others == null) {
            return false;
        }
        for (int i = 0; i < some.size(); i++) {
            if (!Arrays.equals(some.get(i), others.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Stops polling the files. */
    @Override
    public void close() {
        timer.shutdownNow();
    }
}
