package io.locker.jdbc.file;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Uses the operating system to detect live sessions: each keeps one byte of a file locked, and the system unlocks it
 * when the process ends for any reason.
 *
 * <p>Thread-safe. No call waits for another process.
 *
 * <p>A probe takes a shared lock, because an exclusive one would make a dead session look alive to a second probe.
 */
final class SessionFileLocks {

    /*
     * On POSIX systems these locks belong to the process, not to the open file: when a process closes any descriptor of
     * the file, all of its locks on that file are gone, whichever descriptor they were taken through. So there is one
     * channel per file in the whole process, which all clients share, and it is never closed.
     *
     * A channel closes itself when a thread is interrupted inside a call that may block. So only tryLock is used, which
     * does not block and ignores interrupts; lock could end all sessions of the process.
     */

    /** Every file by its identity, so that two paths to one file do not open it twice. */
    @GuardedBy("OPENING")
    private static final Map<Object, SessionFileLocks> BY_FILE = new HashMap<>();

    private static final Object OPENING = new Object();

    private final FileChannel channel;

    /** Java refuses two locks on the same byte within one process, even shared ones. */
    private final ReentrantLock probing = new ReentrantLock();

    private final Map<Long, FileLock> held = new ConcurrentHashMap<>();

    private SessionFileLocks(FileChannel channel) {
        this.channel = channel;
    }

    /** Returns the locks of a file, which is created if it is missing. */
    static SessionFileLocks of(Path file) throws IOException {
        synchronized (OPENING) {
            // Creating a file opens and closes it. Under this mutex, no thread can have locked it before.
            DataFileCreator.makeFile(file);
            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            Object identity = key == null ? file.toRealPath() : key;
            SessionFileLocks known = BY_FILE.get(identity);
            if (known == null || !known.channel.isOpen()) {
                known = new SessionFileLocks(FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
                BY_FILE.put(identity, known);
            }
            return known;
        }
    }

    /**
     * Returns whether no session has locked a byte. The probe is a shared lock, which does not disturb other probes.
     */
    boolean isFree(long number) throws IOException {
        probing.lock();
        try (FileLock probe = channel.tryLock(number, 1, true)) {
            return probe != null;
        } catch (OverlappingFileLockException e) {
            // A session of this process has locked it.
            return false;
        } finally {
            probing.unlock();
        }
    }

    /** Unlocks a byte; does nothing if this process has not locked it. */
    void release(long number) throws IOException {
        FileLock lock = held.remove(number);
        if (lock != null) {
            lock.release();
        }
    }

    /** Locks a byte for a session; returns false if it is already locked. */
    boolean take(long number) throws IOException {
        try {
            FileLock lock = channel.tryLock(number, 1, false);
            if (lock != null) {
                held.put(number, lock);
            }
            return lock != null;
        } catch (OverlappingFileLockException e) {
            // This process has already locked it.
            return false;
        }
    }
}
