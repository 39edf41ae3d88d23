package io.locker.wire;

import io.locker.internal.text.Digests;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * The last line of a file, which proves that the file is complete and unchanged: {@code sha256}, a space, and the
 * digest of everything before that line.
 */
public final class FileChecksumTrailer {
    private static final String PREFIX = "sha256 ";
    private static final int LENGTH = PREFIX.length() + 64 + 1;
    private static final int CHUNK = 1 << 16;

    private final MessageDigest digest = Digests.newSha256();

    /** Returns a stream that adds its bytes to the digest, and passes them on. */
    public OutputStream adding(OutputStream out) {
        return new DigestOutputStream(out, digest);
    }

    /** Returns the last line, with its terminator. No bytes can be added afterwards. */
    public byte[] line() {
        return (PREFIX + HexFormat.of().formatHex(digest.digest()) + '\n').getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Verifies a file against the checksum in its last line, and returns the number of bytes before that line.
     *
     * @throws ChecksumMismatchException if its last line does not match its contents
     * @throws IOException if the file cannot be read
     */
    public static long check(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long length = channel.size() - LENGTH;
            if (length < 0) {
                throw new ChecksumMismatchException(file);
            }
            FileChecksumTrailer trailer = new FileChecksumTrailer();
            trailer.addAll(Channels.newInputStream(channel), length);
            ByteBuffer last = ByteBuffer.allocate(LENGTH);
            while (last.hasRemaining() && channel.read(last) >= 0) {
                // read until the buffer is full
            }
            if (!MessageDigest.isEqual(last.array(), trailer.line())) {
                throw new ChecksumMismatchException(file);
            }
            return length;
        }
    }

    private void addAll(InputStream in, long length) throws IOException {
        byte[] bytes = new byte[CHUNK];
        for (long left = length; left > 0; ) {
            int read = in.read(bytes, 0, (int) Math.min(left, CHUNK));
            if (read < 0) {
                throw new EOFException();
            }
            digest.update(bytes, 0, read);
            left -= read;
        }
    }

    /** Thrown if a file is incomplete, or was changed. */
    public static final class ChecksumMismatchException extends IOException {
        private static final long serialVersionUID = 1L;

        ChecksumMismatchException(Path file) {
            super("The file is incomplete or damaged, or is not a back-up. file=" + file);
        }
    }
}
