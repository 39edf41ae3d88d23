package io.locker.server.command;

import io.locker.internal.concurrent.DaemonThreads;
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
 * Exits the process when it runs out of memory. The thread that got the error has left work unfinished that others wait
 * for, so the node would otherwise hang forever without responding. Everything that it has acknowledged is on disk.
 *
 * <p>The JVM does the same with {@code -XX:+ExitOnOutOfMemoryError}, which the {@code locker} command sets; this class
 * covers other ways of starting a node. It detects the error in three ways: as an uncaught exception, in a library's
 * log record, and with a thread that regularly tries to allocate memory.
 */
final class OutOfMemoryExit extends Handler implements Thread.UncaughtExceptionHandler {
    /** The exit code that the JVM's own option uses. */
    static final int NO_MEMORY = 3;

    private static final System.Logger LOG = System.getLogger(OutOfMemoryExit.class.getName());
    private static final int DEEPEST = 20;
    private static final int PROBES = 32;
    private static final int PROBE_BYTES = 32 << 10;
    private static final long PAUSE_MILLIS = 1_000;

    /** Allocated in advance, while memory is available. */
    private final byte[] sentence = ("locker server: The node is out of memory and is exiting; increase the heap"
                    + " size with LOCKER_JAVA_OPTIONS=-Xmx... heapBytes="
                    + Runtime.getRuntime().maxMemory() + "\n")
            .getBytes(StandardCharsets.UTF_8);

    /** Keeps the allocated arrays reachable, so that the JIT compiler cannot optimize the allocations away. */
    private final AtomicReferenceArray<byte @Nullable []> probed = new AtomicReferenceArray<>(PROBES);

    private final FileOutputStream error = new FileOutputStream(FileDescriptor.err);

    /** Starts monitoring this process, and returns the handler that must receive all log records. */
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

    private void exitIfOutOfMemory(@Nullable Throwable failure) {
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
            // The process is exiting, so the failure cannot be reported.
        } finally {
            Runtime.getRuntime().halt(NO_MEMORY);
        }
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        exitIfOutOfMemory(failure);
        LOG.log(Level.ERROR, "A thread ended with an uncaught exception. thread=" + thread.getName(), failure);
    }

    @Override
    public void publish(LogRecord entry) {
        exitIfOutOfMemory(entry.getThrown());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
