package io.locker.internal.text;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the files that users write: passwords, tokens, settings, rules, certificates and keys.
 *
 * <p>Such a file is a regular file or a pipe of at most {@value #MAX_BYTES} bytes. The message of each exception is a
 * complete sentence for the user, without the file's name or any of its contents. This class is thread-safe.
 *
 * <p>A named pipe needs a writer for each read, or the read blocks. These rules do not apply to files that a driver
 * reads itself. On PostgreSQL, that includes the certificates of the parameter {@code ca} if the address has no
 * {@code key}, and the client runs on Windows, {@code ~/.postgresql} exists, or the address has {@code sslkey} or
 * {@code sslcert}.
 *
 * <p>A file is UTF-8 text. One that a driver reads itself, such as PostgreSQL's {@code sslrootcert}, should be plain
 * ASCII.
 */
public final class UserFile {
    /** The maximum size of a file. */
    public static final int MAX_BYTES = 16 << 20;

    /** The character that some editors write at the start of a file. */
    public static final char BYTE_ORDER_MARK = '\ufeff';

    private static final int FILE_TYPE = 0170000;
    private static final int PIPE = 0010000;

    /** An empty file, and what may be a terminal on which the user types. */
    private static final Set<String> READABLE_DEVICES = Set.of("/dev/null", "/dev/stdin", "/dev/fd/0");

    private static final Map<Object, Pipe> PIPES = new ConcurrentHashMap<>();

    /** A pipe yields its data once, but Locker reads its files again to notice changes. */
    private static final class Pipe {
        private final Object reading = new Object();

        @GuardedBy("reading")
        private byte[] last = new byte[0];

        byte[] read(Path file) throws IOException {
            synchronized (reading) {
                byte[] fresh = readUpToLimit(file);
                last = fresh.length == 0 ? last : fresh;
                return last.clone();
            }
        }
    }

    private UserFile() {}

    /**
     * Reads a file as text, as {@link #decode} returns it.
     *
     * @throws IOException if {@link #bytes} or {@link #decode} fails
     */
    public static String text(Path file) throws IOException {
        try {
            return decode(bytes(file));
        } catch (IllegalArgumentException notText) {
            throw new IOException(notText.getMessage(), notText);
        }
    }

    /**
     * Reads a file. Blocks until the writer of a pipe has closed it. A pipe that has no further data keeps the contents
     * that this process last read from it.
     *
     * @throws IOException if the file is unreadable, too large, a directory or a device
     */
    public static byte[] bytes(Path file) throws IOException {
        try {
            BasicFileAttributes attributes = check(file);
            if (!attributes.isOther()) {
                return readUpToLimit(file);
            }
            Object key = Objects.requireNonNullElse(attributes.fileKey(), file);
            return PIPES.computeIfAbsent(key, absent -> new Pipe()).read(file);
        } catch (AccessDeniedException e) {
            throw new IOException("This user has no permission to read the file.", e);
        }
    }

    /**
     * Checks a file without reading it, for a library that accepts only a path.
     *
     * @throws IOException if the file is missing, too large, a directory or a device
     */
    public static BasicFileAttributes check(Path file) throws IOException {
        BasicFileAttributes attributes;
        try {
            attributes = Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw new IOException("There is no such file.", e);
        }
        if (attributes.isDirectory()) {
            throw new IOException("The path names a directory, not a file.");
        }
        if (attributes.isOther() && !isPipe(file) && !READABLE_DEVICES.contains(file.toString())) {
            throw new IOException("The path names a device or a socket, not a file.");
        }
        if (attributes.size() > MAX_BYTES) {
            throw tooLarge();
        }
        return attributes;
    }

    private static boolean isPipe(Path file) throws IOException {
        return !file.getFileSystem().supportedFileAttributeViews().contains("unix")
                || ((Integer) Files.getAttribute(file, "unix:mode") & FILE_TYPE) == PIPE;
    }

    private static byte[] readUpToLimit(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw tooLarge();
            }
            return bytes;
        }
    }

    private static IOException tooLarge() {
        return new IOException("The file is too large; the limit is " + (MAX_BYTES >> 20) + " MiB.");
    }

    /**
     * Decodes the contents of a file as UTF-8.
     *
     * @return the text without a byte order mark, in which each line break is a line feed
     * @throws IllegalArgumentException if the contents are not text in that encoding
     */
    public static String decode(byte[] bytes) {
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean isMalformed = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), out, true)
                .isError();
        String text = out.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        // ASCII in UTF-16 is valid UTF-8 as well, in which every second character is NUL.
        if (isMalformed || text.indexOf(0) >= 0) {
            long line = 1
                    + text.chars().takeWhile(c -> c != 0).filter(c -> c == '\n').count();
            throw new IllegalArgumentException("The file is not UTF-8 text; save it as UTF-8. line=" + line);
        }
        return hasByteOrderMark(bytes) ? text.substring(1) : text;
    }

    /** Returns whether the contents of a file begin with the byte order mark of UTF-8. */
    public static boolean hasByteOrderMark(byte[] bytes) {
        return new String(bytes, 0, Math.min(3, bytes.length), StandardCharsets.UTF_8).indexOf(BYTE_ORDER_MARK) == 0;
    }

    /**
     * Returns whether a code point is white space or invisible. Unlike {@link Character#isWhitespace(int)}, this
     * includes no-break and zero-width spaces.
     */
    public static boolean isBlank(int character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == BYTE_ORDER_MARK
                || character == '\u200b';
    }
}
