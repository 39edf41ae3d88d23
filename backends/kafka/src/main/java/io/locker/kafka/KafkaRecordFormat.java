package io.locker.kafka;

import io.locker.spi.LogBackend.Entry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * The header that Locker adds to each record: the format version, the kind of record, and the id of the intended topic.
 * A topic that is deleted and re-created under the same name gets a new id, so records from a client that has not
 * noticed this are ignored.
 */
final class KafkaRecordFormat {
    private static final String HEADER = "locker";
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 2 + 2 * Long.BYTES;

    private KafkaRecordFormat() {}

    /** The kinds of records. */
    enum Kind {
        /** An entry of a log. */
        ENTRY('e'),
        /** A fenced write, in the same log as the entries that grant its lock. */
        WRITE('w'),
        /** The first record of a log, which states the number of partitions. */
        MADE('m'),
        /** A part of a snapshot. */
        CHUNK('c'),
        /** The header that marks a snapshot as complete, and locates its chunks. */
        HEAD('h');

        private final byte letter;

        Kind(char letter) {
            this.letter = (byte) letter;
        }
    }

    /** The origin of a record, as seen by its reader. */
    enum Origin {
        /** It was written for this topic. */
        OURS,
        /** It was written for a deleted topic of the same name, or by another program. */
        FOREIGN,
        /** A later version wrote it. */
        LATER
    }

    static ProducerRecord<byte[], byte[]> of(
            Kind kind, TopicPartition topicPartition, Uuid topic, byte[] key, byte[] value) {
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .put(VERSION)
                .put(kind.letter)
                .putLong(topic.getMostSignificantBits())
                .putLong(topic.getLeastSignificantBits())
                .array();
        byte[] noneOrKey = key.length == 0 ? null : key;
        return new ProducerRecord<>(
                topicPartition.topic(),
                topicPartition.partition(),
                noneOrKey,
                value,
                List.of(new RecordHeader(HEADER, header)));
    }

    private static byte @Nullable [] header(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(HEADER);
        return header == null ? null : header.value();
    }

    static Origin origin(ConsumerRecord<byte[], byte[]> record, Uuid topic) {
        byte[] header = header(record);
        if (header == null || header.length == 0) {
            return Origin.FOREIGN;
        }
        if (header[0] != VERSION || header.length != HEADER_BYTES) {
            return Origin.LATER;
        }
        ByteBuffer bytes = ByteBuffer.wrap(header, 2, HEADER_BYTES - 2);
        return new Uuid(bytes.getLong(), bytes.getLong()).equals(topic) ? Origin.OURS : Origin.FOREIGN;
    }

    /** Returns whether a record of this version is of the given kind. */
    static boolean is(Kind kind, ConsumerRecord<byte[], byte[]> record) {
        byte[] header = header(record);
        return header != null && header.length == HEADER_BYTES && header[1] == kind.letter;
    }

    /** Returns whether a record has Locker's header, whichever topic it was meant for. */
    static boolean isLockers(ConsumerRecord<byte[], byte[]> record) {
        return header(record) != null;
    }

    static long index(ConsumerRecord<byte[], byte[]> record) {
        return record.offset() + 1;
    }

    static String text(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = record.value();
        return value == null ? "" : new String(value, StandardCharsets.UTF_8);
    }

    /** Returns the time at which the broker appended a record, in microseconds. */
    static long micros(ConsumerRecord<byte[], byte[]> record) {
        return record.timestamp() * 1_000;
    }

    /** Converts a record to an entry. Its epoch is that of the leader that appended it, counted from 1. */
    static Entry entry(ConsumerRecord<byte[], byte[]> record) {
        return new Entry(index(record), micros(record), epoch(record), text(record));
    }

    /** Converts a record of a later version to an entry that cannot be mistaken for one of this version. */
    static Entry later(ConsumerRecord<byte[], byte[]> record) {
        byte[] header = header(record);
        int version = header == null ? 0 : header[0];
        return new Entry(index(record), micros(record), epoch(record), "locker-log " + version + " kafka 0");
    }

    private static long epoch(ConsumerRecord<byte[], byte[]> record) {
        return record.leaderEpoch().map(epoch -> epoch + 1L).orElse(0L);
    }
}
