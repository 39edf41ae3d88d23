package io.locker.server.command;

import io.locker.internal.DaemonThreads;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process when its memory is used up. Whichever thread was refused some has left undone what others wait for,
 * so the node would hang, answer nothing and never end. What it has told is on the disk.
 *
 * <p>Java does the same by itself when it is started with {@code -XX:+ExitOnOutOfMemoryError}, as the command does;
 * this is for those who start it otherwise. A thread that dies tells it, libraries log what they catch, and one thread
 * tries again and again whether there is memory left.
 */
final class OutOfMemoryExit extends Handler implements Thread.UncaughtExceptionHandler {
    /** As Java's own option has it. */
    static final int NO_MEMORY = 3;

    private static final System.Logger LOG = System.getLogger(OutOfMemoryExit.class.getName());
    private static final int DEEPEST = 20;
    private static final int PROBES = 32;
    private static final int PROBE_BYTES = 32 << 10;
    private static final long PAUSE_MILLIS = 1_000;

    /** Made while there is memory. */
    private final byte[] sentence = ("locker server: The node is out of memory and is exiting; increase the heap"
                    + " size with LOCKER_JAVA_OPTIONS=-Xmx... heapBytes="
                    + Runtime.getRuntime().maxMemory() + "\n")
            .getBytes(StandardCharsets.UTF_8);

    /** Seen by others, as far as a compiler knows: it would leave out what nobody can look at. */
    private final AtomicReferenceArray<byte @Nullable []> probed = new AtomicReferenceArray<>(PROBES);

    private final FileOutputStream error = new FileOutputStream(FileDescriptor.err);

    /** Looks after this process from now on, as a handler of all that is logged. */
    static OutOfMemoryExit begin() {
        OutOfMemoryExit watch = new OutOfMemoryExit();
        Thread.setDefaultUncaughtExceptionHandler(watch);
        DaemonThreads.start("locker-memory", watch::probe);
        return watch;
    }

    private void probe() {
        try {
            while (true) {
                for (int i = 0; i < PROBES; i++) {
                    probed.set(i, new byte[PROBE_BYTES]);
                }
                for (int i = 0; i < PROBES; i++) {
                    probed.set(i, null);
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError e) {
            end();
        }
    }

    private void look(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < DEEPEST; depth++) {
            if (cause instanceof OutOfMemoryError) {
                end();
            }
            cause = cause.getCause();
        }
    }

    private void end() {
        try {
            error.write(sentence);
        } catch (IOException | Error e) {
            // There is nobody left to tell.
        } finally {
            Runtime.getRuntime().halt(NO_MEMORY);
        }
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        look(failure);
        LOG.log(Level.ERROR, "A thread ended with an uncaught exception. thread=" + thread.getName(), failure);
    }

    @Override
    public void publish(LogRecord entry) {
        look(entry.getThrown());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
