package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.VersionedStore.Item;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of a lock's key. After the header, each part is a line {@code ID LENGTH} and a text of that many UTF-16
 * code units. The document, which may be absent, has the id {@code document}; the other parts are the inbox.
 *
 * @param revision the revision of the last document, which outlasts that document; 0 if this key has had none since it
 *     was created, so that the next one must exceed the floor
 * @param writtenAt the time in microseconds at which the document was written, or the lock became free
 */
record LockValue(long revision, long writtenAt, @Nullable String document, List<InboxEntry> inbox) {
    static final LockValue ABSENT = new LockValue(0, 0, null, List.of());

    /** An upper bound of the size of the header, and of the line before a part without its id. */
    static final int MAX_OVERHEAD = 100;

    private static final String DOCUMENT = "document";

    boolean isFree() {
        return document == null && inbox.isEmpty();
    }

    /**
     * Guesses the order of two values. Within a revision, posts make the inbox grow. The removal of a document also
     * keeps the revision, but can empty the inbox, and then seems earlier.
     */
    boolean isLaterThan(LockValue other) {
        return revision != other.revision ? revision > other.revision : inbox.size() > other.inbox.size();
    }

    /** Returns the record at the given time of the store, which is 0 if it has no clock. */
    LockRecord toRecord(long now) {
        return document == null
                ? new LockRecord(0, 0, null, inbox, now)
                : new LockRecord(revision, now == 0 ? 0 : writtenAt, document, inbox, now);
    }

    /** Returns the approximate size in memory, in characters. */
    int length() {
        int length = document == null ? 0 : document.length();
        for (InboxEntry entry : inbox) {
            length += entry.id().length() + entry.request().length();
        }
        return length;
    }

    String encode() {
        StringBuilder value = new StringBuilder(new ValueHeader(revision, writtenAt).encode());
        if (document != null) {
            appendPart(value, DOCUMENT, document);
        }
        inbox.forEach(entry -> appendPart(value, entry.id(), entry.request()));
        return value.toString();
    }

    private static void appendPart(StringBuilder value, String id, String text) {
        value.append('\n')
                .append(id)
                .append(' ')
                .append(text.length())
                .append('\n')
                .append(text);
    }

    static boolean isReadable(Item item) {
        try {
            decode(item);
            return true;
        } catch (BackendUnavailableException unreadable) {
            return false;
        }
    }

    static LockValue decode(Item item) {
        ValueHeader header = ValueHeader.decode(item);
        String value = item.value();
        String document = null;
        List<InboxEntry> inbox = new ArrayList<>();
        int at = value.indexOf('\n');
        while (at >= 0 && at < value.length()) {
            int blank = value.indexOf(' ', at);
            int lineEnd = value.indexOf('\n', at + 1);
            if (value.charAt(at) != '\n' || blank < 0 || lineEnd < blank) {
                throw ValueHeader.unreadable(item);
            }
            long end = lineEnd + 1 + ValueHeader.number(value.substring(blank + 1, lineEnd), item);
            String id = value.substring(at + 1, blank);
            if (end > value.length() || (id.equals(DOCUMENT) && (document != null || header.first() == 0))) {
                throw ValueHeader.unreadable(item);
            }
            String text = value.substring(lineEnd + 1, (int) end);
            if (id.equals(DOCUMENT)) {
                document = text;
            } else {
                inbox.add(new InboxEntry(id, text));
            }
            at = (int) end;
        }
        return new LockValue(header.first(), header.second(), document, List.copyOf(inbox));
    }
}
