package io.locker.server.engine;

import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.UnreadableDataException;
import io.locker.wire.FileChecksumTrailer;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A back-up of the lock table at one position in the log. The file consists of a line with the version, index, term and
 * node, then the snapshot, then a {@linkplain FileChecksumTrailer checksum}.
 *
 * <pre>
 * locker-backup 1 812 3 10.0.0.1:7422
 * locker-server-snapshot 1 812 5f3c09ab7714e2d0
 * locker-table 1
 * ...
 * sha256 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
 * </pre>
 *
 * <p>After a restore, a holder that still runs, and reaches the new cluster at the old address, keeps the locks that it
 * held at the time of the back-up and has not released. These holds have their old tokens, so a guard that has seen a
 * later token refuses them. Requests from after the back-up are forgotten. If a client repeats one, the cluster carries
 * it out again, and grants the lock with a new token.
 */
public record Backup(Position position, String node, LogStateMachine.Image image) {
    /**
     * The minimum by which a restore raises the grant counter. It covers the grants made after the back-up, up to a
     * million a second for 12 days.
     */
    static final long STEP = 1L << 40;

    private static final String MAGIC = "locker-backup ";
    private static final String VERSION = "1";
    private static final int FIELD_COUNT = 4;
    private static final int BUFFER = 1 << 16;
    private static final int LONGEST_HEAD = 1_024;

    /** A position in a log: the index and the term of the last applied entry. */
    public record Position(long index, long term) {}

    /** The position at which a new log begins, and its table. */
    public record InitialLogState(Position position, LogStateMachine.Image image) {}

    /** Captures the live table. Any one thread may write the back-up, while more entries are applied. */
    static Backup begin(ReplicatedLockTable served, String node) {
        return new Backup(new Position(served.index(), served.table().term()), node, served.image());
    }

    /** Writes the file in small parts, and keeps none of them. */
    public void writeTo(OutputStream out) throws IOException {
        FileChecksumTrailer trailer = new FileChecksumTrailer();
        OutputStream checked = trailer.adding(out);
        String head = MAGIC + VERSION + ' ' + position.index() + ' ' + position.term() + ' ' + node + '\n';
        checked.write(head.getBytes(StandardCharsets.UTF_8));
        image.writeTo(checked);
        out.write(trailer.line());
    }

    /**
     * Reads a back-up as the initial state of a new log, marked so that tokens are raised.
     *
     * @throws LogException if the file is unreadable, incomplete, damaged, from another version or not a back-up
     */
    public static InitialLogState read(Path file) {
        try {
            long length = FileChecksumTrailer.check(file);
            try (InputStream in = new Part(new BufferedInputStream(Files.newInputStream(file), BUFFER), length)) {
                return read(in, file);
            }
        } catch (FileChecksumTrailer.ChecksumMismatchException e) {
            throw new LogException(
                    "The back-up is incomplete or damaged, or the file is not a back-up. file=" + file, e);
        } catch (IOException e) {
            throw new LogException("The back-up cannot be read. file=" + file + " why=\"" + e + "\"", e);
        } catch (UnreadableDataException | NumberFormatException e) {
            throw new LogException(
                    "This version cannot read the back-up. file=" + file + " why=\"" + e.getMessage() + "\"", e);
        }
    }

    private static InitialLogState read(InputStream in, Path file) throws IOException {
        String head = line(in);
        String[] fields =
                head.startsWith(MAGIC) ? head.substring(MAGIC.length()).split(" ", -1) : new String[0];
        if (fields.length == 0) {
            throw new LogException("The file is not a back-up of a lock server. file=" + file, null);
        }
        if (!fields[0].equals(VERSION) || fields.length != FIELD_COUNT) {
            throw new LogException(
                    "The back-up was written by another version of Locker. version=" + fields[0] + " known=" + VERSION
                            + " file=" + file,
                    null);
        }
        Position position = new Position(Long.parseLong(fields[1]), Long.parseLong(fields[2]));
        ReplicatedLockTable served = new ReplicatedLockTable();
        served.load(in);
        if (served.index() != position.index() || position.term() < 1) {
            throw new LogException("The back-up's header does not match its contents. file=" + file, null);
        }
        return beginning(position, served);
    }

    /** Returns the initial state of a new log that continues from the given table. */
    static InitialLogState beginning(Position position, ReplicatedLockTable served) {
        long grants = served.table().grants();
        if (grants > LockTable.MAX_TOKEN_COUNTER - STEP) {
            throw new LogException("The back-up's token counter is too high to restore. grants=" + grants, null);
        }
        served.restored(true);
        return new InitialLogState(position, served.image());
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n' && line.length() < LONGEST_HEAD; next = in.read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    /** A stream that returns only the first bytes of another stream. */
    private static final class Part extends FilterInputStream {
        private long left;

        Part(InputStream in, long length) {
            super(in);
            left = length;
        }

        @Override
        public int read() throws IOException {
            if (left <= 0) {
                return -1;
            }
            left--;
            return super.read();
        }

        @Override
        public int read(byte[] bytes, int from, int most) throws IOException {
            if (left <= 0) {
                return -1;
            }
            int read = super.read(bytes, from, (int) Math.min(most, left));
            left -= Math.max(0, read);
            return read;
        }
    }
}
