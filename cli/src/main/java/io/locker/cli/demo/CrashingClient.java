package io.locker.cli.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A process that takes a lock and dies, so that {@link SampleActivity} has a dead holder. Thread-safe. */
final class CrashingClient {
    static final String LOCK = "thumbnails";

    private final Path directory;
    private final ReentrantLock mutex = new ReentrantLock();

    @GuardedBy("mutex")
    private @Nullable Process process;

    @GuardedBy("mutex")
    private boolean stopped;

    CrashingClient(Path directory) {
        this.directory = directory;
    }

    /** Starts the process, unless it is still running or {@link #stop} was called. */
    void run() {
        mutex.lock();
        try {
            if (!stopped && (process == null || !process.isAlive())) {
                process = new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                // The process leaves its copy of SQLite's library behind.
                                "-Djava.io.tmpdir=" + directory,
                                "-cp",
                                System.getProperty("java.class.path"),
                                CrashingClient.class.getName(),
                                "file:" + directory)
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.DISCARD)
                        .start();
            }
        } catch (IOException e) {
            throw new IllegalStateException("Cannot start a second Java process.", e);
        } finally {
            mutex.unlock();
        }
    }

    /** Kills the process and waits for its end, so that nothing more is written to the directory. */
    void stop() {
        mutex.lock();
        try {
            stopped = true;
            if (process != null) {
                process.destroyForcibly().onExit().join();
            }
        } finally {
            mutex.unlock();
        }
    }

    /** Takes the lock at the address in the arguments, and ends the process without releasing it. */
    public static void main(String[] arguments) throws InterruptedException {
        Locker client = Locker.open(arguments[0], LockerOptions.defaults().withHolder("media-1:5216"));
        client.lock(LOCK).acquire(AcquireOptions.defaults().purpose("resize uploads"));
        Runtime.getRuntime().halt(0);
    }
}
