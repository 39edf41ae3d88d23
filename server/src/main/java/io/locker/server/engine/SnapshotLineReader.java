package io.locker.server.engine;

import io.locker.statemachine.UnreadableDataException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Reads the lines of a snapshot, without terminators. It is stricter than a {@link java.io.BufferedReader}, so that no
 * changed byte goes unnoticed: every line, including the last, must end with a line feed, and invalid UTF-8 is refused.
 */
final class SnapshotLineReader implements Iterator<String> {
    private static final int CHUNK = 1 << 16;

    private final Reader reader;
    private final char[] chars = new char[CHUNK];
    private int from;
    private int to;

    SnapshotLineReader(InputStream in) {
        reader = new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder());
    }

    @Override
    public boolean hasNext() {
        return from < to || fill();
    }

    /**
     * Returns the next line.
     *
     * @throws UnreadableDataException if the line is unterminated, or is not valid UTF-8
     * @throws UncheckedIOException if it cannot be read
     */
    @Override
    public String next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        int end = end();
        if (end < to) {
            String line = new String(chars, from, end - from);
            from = end + 1;
            return line;
        }
        return longLine();
    }

    /** Returns where the current line ends within the bytes read so far. */
    private int end() {
        int end = from;
        while (end < to && chars[end] != '\n') {
            end++;
        }
        return end;
    }

    /** Returns a line that continues beyond the buffer. */
    private String longLine() {
        StringBuilder line = new StringBuilder();
        int end = to;
        while (end == to) {
            line.append(chars, from, to - from);
            if (!fill()) {
                throw new UnreadableDataException("The snapshot is incomplete: its last line is not terminated.");
            }
            end = end();
        }
        line.append(chars, from, end - from);
        from = end + 1;
        return line.toString();
    }

    private boolean fill() {
        try {
            from = 0;
            to = Math.max(0, reader.read(chars, 0, CHUNK));
            return to > 0;
        } catch (CharacterCodingException e) {
            throw new UnreadableDataException("The snapshot is damaged: it is not valid text.", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
