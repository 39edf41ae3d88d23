package io.locker.jdbc.file;

import io.locker.internal.store.FileSystemKind;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Examines the directory's file system for {@code locker doctor}. It opens no file.
 *
 * <p>It notices a file system on the network or in memory, but not where one such as {@code overlay} really keeps its
 * data.
 */
final class FileExaminer {
    private FileExaminer() {}

    static void examine(BackendUri uri, Checkup checkup) {
        checkup.claim(Question.RESTART, Question.SPACE);
        checkup.leaveOpen(Question.MEMBER_LOSS, "The store is on one machine, so there is no failover to check.");
        checkup.notExamined(Question.RESTART, "The device and the mount options were not examined.");
        checkup.notExamined(Question.SPACE, "Users' quotas and free inodes were not examined.");
        if (FileBackendProvider.wouldCreateStore(uri)) {
            checkup.reportNotSetUp();
        }
        Path existing = FileAddress.of(uri).directory();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            FileStore disk = Files.getFileStore(existing);
            judge(disk.type().toLowerCase(Locale.ROOT), checkup);
            checkup.disk("directory=" + existing, disk.getUsableSpace(), disk.getTotalSpace());
        } catch (IOException e) {
            checkup.notChecked(Check.DURABILITY, "The type of the file system cannot be read. detail=" + e);
        }
        checkup.sound(Check.REPLICATION, "The store has no replicas.");
        checkup.sound(Check.CLOCK, "The store uses this machine's clock.");
    }

    /** Reports whether a type of file system is suitable. */
    static void judge(String type, Checkup checkup) {
        String field = " fileSystem=" + type;
        FileSystemKind kind = FileSystemKind.of(type);
        switch (kind) {
            case SHARED ->
                checkup.finding(
                        Check.DURABILITY,
                        "SQLite's locks do not work between the machines that share this file system." + field,
                        Guarantee.LINEARIZABLE,
                        "Use a directory on a local disk, or a network backend such as postgresql:.");
            case IN_MEMORY ->
                checkup.finding(
                        Check.DURABILITY,
                        "This file system is erased when the machine restarts, so attached values and job history"
                                + " will be lost." + field,
                        Guarantee.DURABLE,
                        "Use a directory on a local disk.");
            case LOCAL -> checkup.sound(Check.DURABILITY, "The directory is on a local file system." + field);
            default ->
                checkup.notChecked(
                        Check.DURABILITY,
                        "Locker cannot determine whether this file system is local and persistent." + field);
        }
    }
}
