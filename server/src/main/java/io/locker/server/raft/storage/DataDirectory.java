package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.node.RaftSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory in which a node keeps its copy of the log. Only one process can use it at a time. It records the
 * version that wrote it and the node that owns it, so that no data is misread and no node uses another's data. It has
 * no owner until the node has voted or stored an entry.
 */
public final class DataDirectory implements AutoCloseable {
    /** A marker file that exists from the founding until a second member is committed. */
    public static final String ALONE = "alone";

    /** This file keeps the node from starting, or it would grant locks after each restart until it is called again. */
    public static final String SECOND_CLUSTER = "second-cluster";

    private static final String MAGIC = "locker-data";
    private static final String VERSION = "1";
    /** The format version in which a directory records the name of its group. */
    private static final String NAMED = "2";

    public static final String USUAL_GROUP = "locker";
    private static final String FORMAT = "format";
    private static final String LOCK = "lock";
    private static final String UNFINISHED = "restoring";

    private final Path root;
    private final FileChannel channel;
    private final IdentityFile file;
    private final DataDirectoryWatch watch;
    private String group = "";
    private boolean open;
    private @Nullable NodeIdentity identity;

    private DataDirectory(Path root, FileChannel channel) throws IOException {
        this.root = root;
        this.channel = channel;
        file = new IdentityFile(root);
        watch = new DataDirectoryWatch(root.resolve(LOCK));
    }

    /**
     * Opens the directory, creating it if necessary.
     *
     * @throws LogException if another process uses it, a later version wrote it, it belongs to another node, is a copy
     *     or incomplete, or it cannot be read or written
     */
    public static DataDirectory open(RaftSettings settings) {
        return open(settings, ForeignFilesCheck::requireNoClash, (directory, node) -> {
            directory.check(node);
            FilePermissions.tighten(node.directory());
            directory.watch.start();
        });
    }

    /**
     * Opens an empty or missing directory for initial data, which is incomplete until {@link #finish} is called.
     *
     * @throws LogException if the directory is not empty, or cannot be written
     */
    static DataDirectory begin(RaftSettings settings) {
        return open(settings, ForeignFilesCheck::requireEmpty, DataDirectory::checkEmpty);
    }

    /** Refuses a directory that was not written by Locker, or was written in a format that this version lacks. */
    static void requireKnownFormat(Path root) throws IOException {
        fields(root.resolve(FORMAT));
    }

    /** A check of a directory that has no lock file, so that a refusal leaves none behind. */
    private interface Precondition {
        void of(Path root) throws IOException;
    }

    /** A check that validates a locked directory and determines its owner. */
    private interface Check {
        void of(DataDirectory directory, RaftSettings settings) throws IOException;
    }

    private static DataDirectory open(RaftSettings settings, Precondition precondition, Check check) {
        Path root = settings.directory();
        FileChannel channel = null;
        try {
            if (!Files.exists(root.resolve(LOCK))) {
                precondition.of(root);
            }
            FilePermissions.createDirectories(root);
            channel = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!isLocked(channel)) {
                throw inUse(root);
            }
            DataDirectory directory = new DataDirectory(root, channel);
            check.of(directory, settings);
            return directory;
        } catch (IOException e) {
            closeQuietly(channel, e);
            throw unusable(root, e);
        } catch (LogException e) {
            closeQuietly(channel, e);
            throw e;
        }
    }

    /** The lock is held until the channel is closed. */
    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false; // already locked within this process
        }
    }

    private void check(RaftSettings settings) throws IOException {
        group = verify(settings);
        open = group.isEmpty();
        Optional<NodeIdentity> written = file.read();
        // If a directory has a log but no identity file, the node is identified by name alone.
        boolean same =
                written.isPresent() && (!open || (written.get().node().equals(settings.address()) && !file.isCopy()));
        identity = same ? written.get() : NodeIdentity.fresh(settings.address());
        if (!same) {
            keep(identity);
        }
    }

    static LogException inUse(Path root) {
        return new LogException("The data directory is in use by another server. directory=" + root, null);
    }

    public static LogException unusable(Path root, IOException why) {
        return new LogException("The data directory cannot be used. directory=" + root + " why=\"" + why + "\"", why);
    }

    /** Returns whether another process has locked the directory. */
    static boolean isInUse(Path root) throws IOException {
        if (!Files.exists(root.resolve(LOCK))) {
            return false;
        }
        try (FileChannel lock = FileChannel.open(root.resolve(LOCK), StandardOpenOption.WRITE)) {
            return !isLocked(lock);
        }
    }

    /** Returns whether the directory records the given node as its owner. */
    static boolean belongsTo(Path root, String node) throws IOException {
        Path format = root.resolve(FORMAT);
        return Files.exists(format) && List.of(fields(format)).contains(node);
    }

    /** Refuses the directory of another node or cluster. */
    static void verifyOwner(RaftSettings settings) throws IOException {
        if (Files.exists(settings.directory().resolve(FORMAT))) {
            checkFormat(settings);
        }
    }

    /** Refuses a directory that this node must not use. Returns the name of its cluster; empty if it has no data. */
    static String verify(RaftSettings settings) throws IOException {
        Path root = settings.directory();
        if (Files.exists(root.resolve(UNFINISHED))) {
            throw new LogException(
                    "The data directory contains an unfinished restore; empty it. directory=" + root, null);
        }
        RaftFilesCheck promises = new RaftFilesCheck(root);
        boolean known = new IdentityFile(root).read().isPresent();
        if (promises.isPresent()) {
            String group = checkFormat(settings);
            checkWhole(root, promises, known);
            ClusterIdFile.read(root); // Refuses a damaged file.
            return group;
        }
        ForeignFilesCheck.requireNoClash(root);
        if (Files.exists(root.resolve(FORMAT))) {
            requireKnownFormat(root); // left by a node that never joined
        }
        if (!settings.group().name().isEmpty() && settings.group().founds()) {
            // A majority of such empty nodes would start a new log, while other nodes of that name have the old one.
            throw new LogException(
                    "A named cluster must be created by a restore, and its other nodes must use --join. cluster="
                            + settings.group().name() + " directory=" + root,
                    null);
        }
        return "";
    }

    private static void checkWhole(Path root, RaftFilesCheck promises, boolean known) throws IOException {
        if (known && new IdentityFile(root).isCopy()) {
            throw new LogException(
                    "The data directory is a copy, and may lack this node's later votes and entries. Empty it so that"
                            + " the node fetches the data from the other nodes; if there are none, restore from the"
                            + " copy (locker server restore DIRECTORY). directory=" + root,
                    null);
        }
        if (!promises.isComplete(known)) {
            throw new LogException(
                    "The data directory is incomplete. Empty it so that the node fetches the data from the other"
                            + " nodes. directory=" + root,
                    null);
        }
    }

    private void keep(NodeIdentity who) throws IOException {
        file.write(who);
        syncDirectory(root);
    }

    private static String checkFormat(RaftSettings settings) throws IOException {
        Path root = settings.directory();
        Path format = root.resolve(FORMAT);
        String wanted = settings.group().name();
        if (!Files.exists(format)) {
            throw new LogException(
                    "The data directory has no format file, so its version is unknown. file=" + format, null);
        }
        String written = group(root, format, settings.address());
        if (!wanted.isEmpty() && !wanted.equals(written)) {
            throw new LogException(
                    "The data directory belongs to another cluster. cluster=" + written + " wanted=" + wanted
                            + " directory=" + root,
                    null);
        }
        return written;
    }

    /** Checks that a directory belongs to this node, and returns the name of its group. */
    private static String group(Path root, Path format, String address) throws IOException {
        String[] fields = fields(format);
        boolean named = fields[1].equals(NAMED) && fields.length == 4;
        if ((!named && fields.length != 3) || !fields[2].equals(address)) {
            throw new LogException(
                    "The data directory belongs to another node. node=" + fields[fields.length - 1] + " this=" + address
                            + " directory=" + root,
                    null);
        }
        return named ? fields[3] : USUAL_GROUP;
    }

    /** Reads the fields of the format file, provided that this version supports the format. */
    private static String[] fields(Path format) throws IOException {
        String[] fields = Files.readString(format).strip().split(" ", -1);
        if (fields.length < 2 || !fields[0].equals(MAGIC)) {
            throw new LogException("The data directory was not written by Locker. file=" + format, null);
        }
        if (!fields[1].equals(VERSION) && !fields[1].equals(NAMED)) {
            throw new LogException(
                    "The data directory was written by another version of Locker. version=" + fields[1] + " known="
                            + NAMED + " directory=" + format.getParent(),
                    null);
        }
        return fields;
    }

    private void writeFormat(String node, String name) throws IOException {
        Path fresh = root.resolve("format.new");
        boolean usual = name.isEmpty() || name.equals(USUAL_GROUP);
        String text = MAGIC + ' ' + (usual ? VERSION : NAMED) + ' ' + node;
        writeDurably(fresh, text + (usual ? "" : " " + name) + '\n');
        Files.move(fresh, root.resolve(FORMAT), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncDirectory(root);
    }

    private void checkEmpty(RaftSettings settings) throws IOException {
        ForeignFilesCheck.requireEmpty(root);
        writeDurably(root.resolve(UNFINISHED), "");
        syncDirectory(root);
        group = settings.group().name();
        identity = NodeIdentity.fresh(settings.address());
    }

    /** Returns whether the node has neither voted nor stored an entry, so that its identity is still undecided. */
    public boolean isOpen() {
        return open;
    }

    /** Assigns the directory to a node with the given identity. The node must not vote or store entries before this. */
    public void assignTo(NodeIdentity as, String name) {
        try {
            Files.deleteIfExists(root.resolve(ClusterIdFile.NAME));
            identity = as;
            keep(as);
            writeFormat(as.node(), name);
            group = name.isEmpty() ? USUAL_GROUP : name;
        } catch (IOException e) {
            throw unusable(root, e);
        }
    }

    /** Records that SOFAJRaft has created its log, so that a missing log counts as lost from now on. */
    public void opened() {
        try {
            RaftFilesCheck.expectLog(root);
        } catch (IOException e) {
            throw unusable(root, e);
        }
    }

    /** Returns the identity of the node with this directory. */
    public NodeIdentity identity() {
        return Objects.requireNonNull(identity);
    }

    /** Marks the initial data as completely written, which makes this a valid data directory. */
    void finish(RaftSettings settings) throws IOException {
        keep(identity());
        RaftFilesCheck.expectNoLog(root);
        writeFormat(settings.address(), group);
        Files.delete(root.resolve(UNFINISHED));
        syncDirectory(root);
        FilePermissions.tighten(root);
    }

    /** Deletes incomplete initial data. */
    void giveUp() throws IOException {
        for (String part : List.of(
                "log", "snapshot", "vote", "identity", RaftFilesCheck.NO_LOG, FORMAT, "format.new", UNFINISHED)) {
            deleteAll(root.resolve(part));
        }
    }

    /** Deletes a file or a directory that this process has created. Follows no link. */
    static void deleteAll(Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        try (Stream<Path> found = Files.walk(path)) {
            for (Path each : found.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    /** Writes a file, and returns when it is on the disk. */
    public static void writeDurably(Path file, String text) throws IOException {
        try (FileChannel out = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            FilePermissions.close(file);
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
    }

    /** Forces the entries of a directory to disk. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    private static void closeQuietly(@Nullable FileChannel channel, Exception why) {
        if (channel == null) {
            return;
        }
        try {
            channel.close();
        } catch (IOException e) {
            why.addSuppressed(e);
        }
    }

    /** Returns the name of the Raft group; empty until the directory is assigned to a node. */
    public String group() {
        return group;
    }

    /** Returns a sentence if the directory was removed or replaced after the node opened it. */
    public Optional<String> fault() {
        return watch.fault();
    }

    /** Returns the path of a subdirectory. */
    public String part(String name) {
        return root.resolve(name).toString();
    }

    @Override
    public void close() {
        watch.close();
        try {
            channel.close();
        } catch (IOException e) {
            throw new LogException("The data directory cannot be unlocked. directory=" + root, e);
        }
    }
}
