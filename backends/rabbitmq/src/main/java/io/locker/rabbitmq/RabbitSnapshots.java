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
 * Snapshots stored in the stream itself. They are split into parts when saved, and found by searching backwards from
 * the end.
 *
 * <p>An instance is one search, which can resume after a timeout. A search that restarted each time would never finish
 * on a slow link. Not thread-safe.
 *
 * <p>A snapshot is due after 10,000 entries, but a long entry counts as several, because 10,000 of the largest size
 * would take 2 GB.
 */
final class RabbitSnapshots {
    /** The maximum number of characters in a part. */
    private static final int PART = 100_000;

    /**
     * Small, because messages may be long. The second scan reaches back further than the usual gap between snapshots.
     */
    private static final long FIRST_SCAN_LENGTH = 2_000;

    private static final int MORE = 6;

    private final RabbitLogConnection link;
    private final Map<String, List<String>> incomplete = new HashMap<>();
    private @Nullable Snapshot newest;
    private long reach = FIRST_SCAN_LENGTH;

    /** The offset of the oldest message when the search began. */
    private long first;

    /** The offsets at which the current scan began and continues; negative before the first scan. */
    private long begin = -1;

    private long next = -1;

    RabbitSnapshots(RabbitLogConnection link) {
        this.link = link;
    }

    /** Returns whether this search began on the given connection, and is unfinished. */
    boolean goesOnAt(RabbitLogConnection present) {
        return link == present && begin >= 0;
    }

    /** Splits a text into parts, without splitting a surrogate pair. */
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

    /** Finds the newest snapshot up to and including the offset {@code end} whose later entries the stream has. */
    Optional<Snapshot> newest(long end, long deadline) throws IOException {
        if (begin < 0) {
            first = link.first();
            beginScan(end);
        }
        readUpTo(end, deadline);
        while (newest == null && begin > first) {
            reach *= MORE;
            beginScan(end);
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
                    "The stream has dropped entries that no snapshot covers; " + RabbitErrors.AFTER_RETENTION
                            + " first=" + (first + 1) + ' ' + link.location().shown(),
                    null);
        }
        return Optional.empty();
    }

    /** Starts a scan. Each reads to the end, because a snapshot's parts may span the start of the previous scan. */
    private void beginScan(long end) {
        begin = Math.max(first, end + 1 - reach);
        next = begin;
        incomplete.clear();
    }

    /** Reads up to and including an offset, and assembles the snapshots. */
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

    /** Returns whether the entry at which a snapshot was taken still exists; if so, all later ones do too. */
    private boolean hasEntry(long index, long deadline) throws IOException {
        try (RabbitStreamReader reading = RabbitStreamReader.from(link, index - 1, link::seen)) {
            return RabbitLogConnection.take(reading, link, deadline).offset() == index - 1;
        }
    }
}
