package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.kafka.KafkaRecordFormat.Kind;
import io.locker.kafka.KafkaRecordFormat.Origin;
import io.locker.replica.Replica;
import io.locker.spi.LogBackend.Snapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of one log, stored in the partition with the same number in the snapshot topic.
 *
 * <p>A snapshot is compressed and split into chunks, and several clients may write at once. A header, written last,
 * marks it as complete and locates the chunks. The newest snapshot is therefore found by searching from the end, and an
 * incomplete one is ignored. Older snapshots, and the entries before them, are deleted once they are {@code keep} older
 * than the newest.
 *
 * <p>Kafka can lose the last entries of the log but keep a snapshot of them. Such a snapshot is ignored.
 *
 * <p>Of the snapshots older than {@code keep}, the one that covers the most entries stays, which need not be the last
 * one written.
 *
 * <p>A reader of snapshots asks the broker to answer each fetch at once, even without data. Otherwise its next seek
 * would queue behind the open fetch.
 *
 * <p>Snapshots have a topic of their own, because in the log a large one would delay every grant behind it. That topic
 * is not compacted. With fixed keys, a half-written snapshot could replace chunks of the last complete one. With new
 * keys for each snapshot, the old ones would need tombstones.
 */
final class KafkaSnapshots {
    private static final System.Logger LOG = System.getLogger(KafkaSnapshots.class.getName());
    private static final int CHUNK_BYTES = 512 * 1024;

    /** The prefix of the snapshots whose first line {@link Replica#wasTakenAt} can check. */
    private static final String KNOWN_FORMAT = "locker-snapshot 1 ";

    private static final int FIRST_LINE_BYTES = 256;

    private final KafkaClientFactory clients;
    private final KafkaAppender appender;
    private final KafkaAddress address;
    private final TopicPartition log;
    private final TopicPartition topicPartition;
    private boolean toldAboutDeleting;

    KafkaSnapshots(KafkaSharedClients shared, int partition) {
        clients = shared.clients();
        appender = shared.appender();
        address = shared.address();
        log = new TopicPartition(address.topic(), partition);
        topicPartition = new TopicPartition(address.snapshots(), partition);
    }

    /**
     * The header of a snapshot.
     *
     * @param index the index of its last entry
     * @param origin when the log was created, and with how many partitions
     * @param first the offset of its first chunk
     * @param chunks the number of chunks
     * @param id the key of its chunks
     * @param offset the offset of the header
     * @param millis when the broker appended the header
     */
    record SnapshotHeader(long index, LogCreation origin, long first, int chunks, String id, long offset, long millis) {

        static String text(long index, LogCreation made, long first, int chunks, String id) {
            return index + " " + made.micros() + ' ' + made.partitions() + ' ' + first + ' ' + chunks + ' ' + id;
        }

        static SnapshotHeader of(ConsumerRecord<byte[], byte[]> record) {
            String[] fields = KafkaRecordFormat.text(record).split(" ", -1);
            LogCreation made = new LogCreation(Long.parseLong(fields[1]), Integer.parseInt(fields[2]));
            return new SnapshotHeader(
                    Long.parseLong(fields[0]),
                    made,
                    Long.parseLong(fields[3]),
                    Integer.parseInt(fields[4]),
                    fields[5],
                    record.offset(),
                    record.timestamp());
        }
    }

    /** When a log was created, in microseconds by the broker's clock, and with how many partitions. */
    record LogCreation(long micros, int partitions) {}

    /** A backward search for the headers of complete snapshots before an offset. */
    private static final class SnapshotHeaderSearch {
        private final KafkaRangeReader reader;
        private final Uuid topic;
        private final long begin;

        SnapshotHeaderSearch(KafkaRangeReader reader, Uuid topic) {
            this.reader = reader;
            this.topic = topic;
            begin = reader.begin();
        }

        @Nullable
        SnapshotHeader before(long end) {
            long to = end;
            long width = 1;
            while (to > begin) {
                long from = Math.max(begin, to - width);
                SnapshotHeader found = last(from, to);
                if (found != null && found.first >= begin) {
                    return found;
                }
                to = found == null ? from : found.offset;
                width *= 4;
            }
            return null;
        }

        private @Nullable SnapshotHeader last(long from, long to) {
            List<SnapshotHeader> heads = new ArrayList<>();
            reader.read(from, to, record -> {
                Origin origin = KafkaRecordFormat.origin(record, topic);
                if (origin == Origin.LATER) {
                    throw new BackendUnavailableException(
                            "A later version of Locker has saved a snapshot that this version cannot read. topic="
                                    + record.topic() + " index=" + KafkaRecordFormat.index(record),
                            null);
                }
                if (origin == Origin.OURS && KafkaRecordFormat.is(Kind.HEAD, record)) {
                    heads.add(SnapshotHeader.of(record));
                }
                return true;
            });
            return heads.isEmpty() ? null : heads.getLast();
        }
    }

    /**
     * The available part of a log, and its newest snapshot.
     *
     * @param begin the first offset that the log still has
     * @param newest the header of the newest complete snapshot whose last and next entries the log still has
     */
    record AvailableSnapshots(long begin, Optional<SnapshotHeader> newest) {}

    String topic() {
        return topicPartition.topic();
    }

    /** Finds the start of the log and the newest snapshot. */
    AvailableSnapshots survey(Uuid topic) {
        return survey(topic, Long.MAX_VALUE);
    }

    /** Finds the start of the log and the newest snapshot at or before an index. */
    AvailableSnapshots survey(Uuid topic, long index) {
        try (KafkaRangeReader reader = new KafkaRangeReader(clients, topicPartition)) {
            long logBegin = reader.begin(log);
            SnapshotHeaderSearch heads = new SnapshotHeaderSearch(reader, topic);
            SnapshotHeader head = heads.before(reader.end());
            while (head != null
                    && (head.index - 1 < logBegin || head.index > index || lastEntry(head, reader) == LastEntry.LOST)) {
                head = heads.before(head.offset);
            }
            return new AvailableSnapshots(logBegin, Optional.ofNullable(head));
        }
    }

    /** What became of the entry at which a snapshot was taken. */
    private enum LastEntry {
        IN_LOG,
        /** The log ends before it, or has another record in its place. */
        LOST,
        /** Another client has just deleted it, or the snapshot. */
        TRIMMED
    }

    private LastEntry lastEntry(SnapshotHeader head, KafkaRangeReader chunks) {
        try (KafkaRangeReader entries = new KafkaRangeReader(clients, log)) {
            if (head.index > entries.end()) {
                return LastEntry.LOST;
            }
            Optional<ConsumerRecord<byte[], byte[]>> entry = entries.at(head.index - 1);
            chunks.renewDeadline();
            Optional<ConsumerRecord<byte[], byte[]>> chunk = chunks.at(head.first);
            if (entry.isEmpty() || chunk.isEmpty()) {
                return LastEntry.TRIMMED;
            }
            String start = unpack(chunk.get().value(), FIRST_LINE_BYTES);
            // A snapshot of a later version is not skipped, because it must stop the client that loads it.
            boolean replaced = start.startsWith(KNOWN_FORMAT)
                    && !Replica.wasTakenAt(new Snapshot(head.index, start), KafkaRecordFormat.entry(entry.get()));
            return replaced ? LastEntry.LOST : LastEntry.IN_LOG;
        }
    }

    /** Returns the oldest readable index: that of the oldest snapshot, or 0 if the log still has its first entries. */
    long oldest(Uuid topic) {
        try (KafkaRangeReader reader = new KafkaRangeReader(clients, topicPartition)) {
            long logBegin = reader.begin(log);
            SnapshotHeaderSearch heads = new SnapshotHeaderSearch(reader, topic);
            SnapshotHeader oldest = null;
            for (SnapshotHeader head = heads.before(reader.end()); head != null; head = heads.before(head.offset)) {
                boolean usable = head.index - 1 >= logBegin;
                oldest = usable && (oldest == null || head.index < oldest.index) ? head : oldest;
            }
            return logBegin == 0 || oldest == null ? logBegin : oldest.index;
        }
    }

    /** Loads the snapshot with the given header; returns empty if it has been deleted. */
    Optional<Snapshot> load(SnapshotHeader head) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        int[] found = {0};
        try (KafkaRangeReader reader = new KafkaRangeReader(clients, topicPartition)) {
            reader.read(head.first, head.offset, record -> {
                reader.renewDeadline(); // one timeout for all chunks would fail every attempt on a slow link
                byte[] key = record.key();
                if (key != null && new String(key, StandardCharsets.US_ASCII).equals(head.id)) {
                    packed.writeBytes(record.value());
                    found[0]++;
                }
                return found[0] < head.chunks;
            });
        } catch (BackendUnavailableException e) {
            if (e.getCause() instanceof OffsetOutOfRangeException) {
                return Optional.empty();
            }
            throw e;
        }
        return found[0] < head.chunks
                ? Optional.empty()
                : Optional.of(new Snapshot(head.index, unpack(packed.toByteArray(), Integer.MAX_VALUE)));
    }

    private static byte[] pack(String text) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    private static String unpack(byte[] packed, int maxBytes) {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return new String(in.readNBytes(maxBytes), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Saves a snapshot. */
    void save(Snapshot snapshot, Uuid topic, LogCreation made) {
        byte[] packed = pack(snapshot.text());
        String id = UUID.randomUUID().toString();
        byte[] key = id.getBytes(StandardCharsets.US_ASCII);
        long first = Long.MAX_VALUE;
        int chunks = 0;
        // Append the chunks one at a time, so that they are stored in order.
        for (int from = 0; from < packed.length; from += CHUNK_BYTES) {
            byte[] chunk = Arrays.copyOfRange(packed, from, Math.min(packed.length, from + CHUNK_BYTES));
            first = Math.min(first, append(Kind.CHUNK, topic, key, chunk));
            chunks++;
        }
        String head = SnapshotHeader.text(snapshot.index(), made, first, chunks, id);
        append(Kind.HEAD, topic, new byte[0], head.getBytes(StandardCharsets.UTF_8));
    }

    private long append(Kind kind, Uuid topic, byte[] key, byte[] value) {
        ProducerRecord<byte[], byte[]> record = KafkaRecordFormat.of(kind, topicPartition, topic, key, value);
        return appender.append(record);
    }

    /**
     * Deletes obsolete snapshots and entries. Of the snapshots that are old enough, the most advanced one is kept, with
     * everything after it. A client that deletes or writes concurrently therefore cannot leave a gap between the
     * snapshots and the entries.
     */
    void tidy(Uuid topic, long logBegin, SnapshotHeader newest) {
        try (KafkaRangeReader reader = new KafkaRangeReader(clients, topicPartition)) {
            long keepMillis = address.shape().keep().toMillis();
            long until = keepMillis == 0 ? newest.offset + 1 : reader.firstSince(newest.millis - keepMillis);
            List<SnapshotHeader> oldEnough = new ArrayList<>();
            SnapshotHeaderSearch heads = new SnapshotHeaderSearch(reader, topic);
            for (SnapshotHeader head = heads.before(until); head != null; head = heads.before(head.offset)) {
                oldEnough.add(head);
                reader.renewDeadline(); // a backlog that never fits into one timeout would only grow
            }
            SnapshotHeader oldest = oldEnough.stream()
                    .sorted(Comparator.comparingLong(SnapshotHeader::index).reversed())
                    .filter(head -> head.index - 1 >= logBegin && lastEntry(head, reader) == LastEntry.IN_LOG)
                    .findFirst()
                    .orElse(null);
            if (oldest != null && (oldest.first > reader.begin() || oldest.index - 1 > logBegin)) {
                delete(topicPartition, oldest.first);
                delete(log, oldest.index - 1);
            }
        } catch (LockException e) {
            if (!toldAboutDeleting) {
                toldAboutDeleting = true;
                LOG.log(Level.WARNING, "Failed to delete old entries, so the log will keep growing. log=" + log, e);
            }
        }
    }

    private void delete(TopicPartition from, long offset) {
        clients.answer(clients.admin()
                .deleteRecords(Map.of(from, RecordsToDelete.beforeOffset(offset)))
                .all());
    }
}
