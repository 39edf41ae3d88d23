package io.locker.internal.store;

import java.util.Locale;
import java.util.stream.Stream;

/** Where a type of file system keeps its files. */
public enum FileSystemKind {
    /** On a disk of this machine. */
    LOCAL("ext[234]|xfs|btrfs|zfs|f2fs|bcachefs|apfs|hfs|ufs|ntfs|refs"),
    /** In memory, until the machine restarts. */
    IN_MEMORY("(dev)?tmpfs|ramfs"),
    /** Where several machines can use them. */
    SHARED("nfs.*|cifs|smb.*|afs|afpfs|webdav|9p|virtiofs|vboxsf|ceph|lustre|gpfs|gfs2|ocfs2"
            + "|fuse\\.(sshfs|glusterfs|s3fs|gcsfuse|rclone|juicefs|ceph-fuse|vmhgfs-fuse)"),
    /** The type does not tell, as with {@code overlay}. */
    UNKNOWN("");

    private final String types;

    FileSystemKind(String types) {
        this.types = types;
    }

    /** Returns the kind of a {@linkplain java.nio.file.FileStore#type type}. */
    public static FileSystemKind of(String type) {
        return Stream.of(values())
                .filter(kind -> type.toLowerCase(Locale.ROOT).matches(kind.types))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
