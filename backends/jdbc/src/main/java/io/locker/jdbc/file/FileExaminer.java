package io.locker.jdbc.file;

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
import java.util.regex.Pattern;

/** Examines the directory's file system for {@code locker doctor}. It opens no file. */
final class FileExaminer {
    private static final Pattern SHARED = Pattern.compile("nfs.*|cifs|smb.*|afs|afpfs|webdav|9p|virtiofs|vboxsf|ceph"
            + "|lustre|gpfs|gfs2|ocfs2|fuse\\.(sshfs|glusterfs|s3fs|gcsfuse|rclone|juicefs|ceph-fuse|vmhgfs-fuse)");
    private static final Pattern IN_MEMORY = Pattern.compile("(dev)?tmpfs|ramfs");
    private static final Pattern LOCAL = Pattern.compile("ext[234]|xfs|btrfs|zfs|f2fs|bcachefs|apfs|hfs|ufs|ntfs|refs");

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
        if (SHARED.matcher(type).matches()) {
            checkup.finding(
                    Check.DURABILITY,
                    "SQLite's locks do not work between the machines that share this file system." + field,
                    Guarantee.LINEARIZABLE,
                    "Use a directory on a local disk, or a network backend such as postgresql:.");
        } else if (IN_MEMORY.matcher(type).matches()) {
            checkup.finding(
                    Check.DURABILITY,
                    "This file system is erased when the machine restarts, so attached values and job history will be"
                            + " lost." + field,
                    Guarantee.DURABLE,
                    "Use a directory on a local disk.");
        } else if (LOCAL.matcher(type).matches()) {
            checkup.sound(Check.DURABILITY, "The directory is on a local file system." + field);
        } else {
            checkup.notChecked(
                    Check.DURABILITY,
                    "Locker cannot determine whether this file system is local and persistent." + field);
        }
    }
}
