package io.locker.rabbitmq;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One message of the stream: a header line, and a text.
 *
 * <p>The header is {@code locker-stream 1 KIND MADE WRITER NUMBER}. A snapshot part adds the snapshot's index, the
 * zero-based number of the part, and the number of parts. MADE identifies the log: a message whose value differs from
 * the stream's first {@code made} was in flight when the stream was deleted, and is ignored. The pair of WRITER and
 * NUMBER is unique, so that a writer recognizes its own message.
 *
 * <p>The stream has four kinds of message, each of which starts with a line like these:
 *
 * <pre>{@code
 * locker-stream 1 made 1795689600000000 8c7a-... 2           the first message: the creation time, in microseconds
 * locker-stream 1 entry 1795689600000000 8c7a-... 3          a client's commands follow after a line feed
 * locker-stream 1 part 1795689600000000 8c7a-... 9 4711 0 2  the first of two parts of the snapshot up to entry 4711
 * locker-stream 1 probe 1795689600000000 8c7a-... 4          empty; shows where the stream ends
 * }</pre>
 *
 * <p>A snapshot is split into parts of 100,000 characters. Clients ignore the messages of other programs.
 */
final class RabbitMessage {
    private static final String MAGIC = "locker-stream ";
    private static final String HEAD = MAGIC + "1 ";
    private static final int LONGEST_HEAD = 300;

    private static final int FIELDS = 6;
    private static final int PART_FIELDS = 9;

    /** The kinds of message. */
    enum Kind {
        /** States the creation time of the log. Only the first one counts. */
        MADE,
        /** An empty message, which is sent only to learn its offset. */
        PROBE,
        /** An entry of the log. */
        ENTRY,
        /** A part of a snapshot. */
        PART,
        /** Written by a later version. */
        UNKNOWN
    }

    /**
     * Identifies a part of a snapshot.
     *
     * @param index the index of the last entry that the snapshot covers
     * @param number the zero-based number of the part
     * @param of the number of parts
     */
    record SnapshotPart(long index, int number, int of) {}

    private final Kind kind;
    private final long made;
    private final String writer;
    private final long number;
    private final @Nullable SnapshotPart part;
    private final byte[] body;
    private final int textAt;

    private RabbitMessage(Kind kind, byte[] body, int textAt, String[] fields) {
        this.kind = kind;
        this.body = body;
        this.textAt = textAt;
        boolean known = kind != Kind.UNKNOWN;
        made = known ? Long.parseLong(fields[3]) : 0;
        writer = known ? fields[4] : "";
        number = known ? Long.parseLong(fields[5]) : 0;
        part = kind == Kind.PART
                ? new SnapshotPart(Long.parseLong(fields[6]), Integer.parseInt(fields[7]), Integer.parseInt(fields[8]))
                : null;
    }

    /** Writes a message. */
    static byte[] write(Kind kind, long made, String name, String text) {
        return (HEAD + kind.name().toLowerCase(Locale.ROOT) + ' ' + made + ' ' + name + '\n' + text)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a part of a snapshot. */
    static byte[] write(SnapshotPart part, long made, String name, String text) {
        return write(Kind.PART, made, name + ' ' + part.index + ' ' + part.number + ' ' + part.of, text);
    }

    /** Parses a message; returns null if Locker did not write it. */
    static @Nullable RabbitMessage read(byte[] body) {
        int end = 0;
        while (end < body.length && end < LONGEST_HEAD && body[end] != '\n') {
            end++;
        }
        String head = new String(body, 0, end, StandardCharsets.UTF_8);
        if (!head.startsWith(MAGIC)) {
            return null;
        }
        try {
            String[] fields = head.split(" ", -1);
            Kind kind = kind(head, fields);
            return new RabbitMessage(kind, body, kind == Kind.UNKNOWN ? 0 : end + 1, fields);
        } catch (NumberFormatException e) {
            return new RabbitMessage(Kind.UNKNOWN, body, 0, new String[0]);
        }
    }

    private static Kind kind(String head, String[] fields) {
        if (head.startsWith(HEAD)) {
            for (Kind kind : Kind.values()) {
                int expected = kind == Kind.PART ? PART_FIELDS : FIELDS;
                if (fields[2].equals(kind.name().toLowerCase(Locale.ROOT)) && fields.length == expected) {
                    return kind;
                }
            }
        }
        return Kind.UNKNOWN;
    }

    Kind kind() {
        return kind;
    }

    /** Returns the creation time of the message's log, in microseconds; 0 if the writer did not know it yet. */
    long made() {
        return made;
    }

    String writer() {
        return writer;
    }

    long number() {
        return number;
    }

    /** Returns the snapshot part that this message holds; null if it holds none. */
    @Nullable
    SnapshotPart part() {
        return part;
    }

    /** Returns the text; for a message of a later version, the whole message. */
    String text() {
        return new String(body, textAt, body.length - textAt, StandardCharsets.UTF_8);
    }
}
