package io.locker.rabbitmq;

import io.locker.api.BackendUnavailableException;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.rabbitmq.RabbitMessage.SnapshotPart;
import io.locker.rabbitmq.RabbitStreamReader.Arrival;
import io.locker.spi.LogBackend.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots in the stream itself: cut into parts when they are kept, looked for from the end backwards.
 *
 * <p>An instance is one search. If its time runs out, it can go on where it stopped. A search that began anew each time
 * would never end on a slow link. For one thread at a time.
 */
final class RabbitSnapshots {
    /** So many characters have a part at most. */
    private static final int PART = 100_000;

    /** Messages may be long; the second look reaches further back than usually lies between two snapshots. */
    private static final long FIRST_LOOK = 2_000;

    private static final int MORE = 6;

    private final RabbitLogConnection link;
    private final Map<String, List<String>> incomplete = new HashMap<>();
    private @Nullable Snapshot newest;
    private long reach = FIRST_LOOK;

    /** The offset of the oldest message when the search began. */
    private long first;

    /** The offsets at which the present look began and goes on; below 0 before the first look. */
    private long begin = -1;

    private long next = -1;

    RabbitSnapshots(RabbitLogConnection link) {
        this.link = link;
    }

    /** Whether this search has begun on that connection, and has not come to an end. */
    boolean goesOnAt(RabbitLogConnection present) {
        return link == present && begin >= 0;
    }

    /** Cuts a text into parts, none of which ends between the two halves of a character. */
    static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        int at = 0;
        do {
            int end = Math.min(text.length(), at + PART);
            if (end < text.length() && Character.isHighSurrogate(text.charAt(end - 1))) {
                end++;
            }
            parts.add(text.substring(at, end));
            at = end;
        } while (at < text.length());
        return parts;
    }

    /**
     * Finds the newest snapshot of whose entries the stream has all.
     *
     * @param end the offset of a message; what lies behind it is left out
     */
    Optional<Snapshot> newest(long end, long deadline) throws IOException {
        if (begin < 0) {
            first = link.first();
            beginLook(end);
        }
        readUpTo(end, deadline);
        while (newest == null && begin > first) {
            reach *= MORE;
            beginLook(end);
            readUpTo(end, deadline);
        }
        Snapshot found = newest;
        boolean isUsable = found != null && hasEntry(found.index(), deadline);
        begin = -1;
        if (isUsable) {
            return Optional.ofNullable(found);
        }
        if (found != null || first > 0) {
            throw new BackendUnavailableException(
                    "The stream has dropped entries that no snapshot covers; wait until another client has saved a"
                            + " snapshot, or delete the stream. first=" + (first + 1) + ' '
                            + link.location().shown(),
                    null);
        }
        return Optional.empty();
    }

    /** Each look reads to the end: the parts of one snapshot may lie on both sides of where the last one began. */
    private void beginLook(long end) {
        begin = Math.max(first, end + 1 - reach);
        next = begin;
        incomplete.clear();
    }

    /** Reads up to an offset, which is included, and puts snapshots together. */
    private void readUpTo(long end, long deadline) throws IOException {
        try (RabbitStreamReader reading = RabbitStreamReader.from(link, next, link::seen)) {
            while (next <= end) {
                Arrival arrival = RabbitLogConnection.take(reading, link, deadline);
                RabbitMessage message = arrival.message();
                if (message != null && message.kind() == Kind.PART && message.made() == link.logCreatedAt()) {
                    put(message);
                }
                next = arrival.offset() + 1;
            }
        }
    }

    private void put(RabbitMessage message) {
        SnapshotPart part = message.part();
        if (part == null || (newest != null && newest.index() >= part.index())) {
            return;
        }
        String snapshot = message.writer() + ' ' + (message.number() - part.number());
        List<String> parts = incomplete.computeIfAbsent(snapshot, absent -> new ArrayList<>());
        if (parts.size() != part.number()) {
            incomplete.remove(snapshot); // its beginning was not seen, or is lost
            return;
        }
        parts.add(message.text());
        if (parts.size() == part.of()) {
            newest = new Snapshot(part.index(), String.join("", parts));
            incomplete.remove(snapshot);
        }
    }

    /** Says whether the entry at which a snapshot was taken is still there; then all behind it are too. */
    private boolean hasEntry(long index, long deadline) throws IOException {
        try (RabbitStreamReader reading = RabbitStreamReader.from(link, index - 1, link::seen)) {
            return RabbitLogConnection.take(reading, link, deadline).offset() == index - 1;
        }
    }
}
