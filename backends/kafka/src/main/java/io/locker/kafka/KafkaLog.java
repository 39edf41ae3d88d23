package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.kafka.KafkaRecordFormat.Kind;
import io.locker.kafka.KafkaRecordFormat.Origin;
import io.locker.kafka.KafkaSnapshots.AvailableSnapshots;
import io.locker.kafka.KafkaSnapshots.LogCreation;
import io.locker.kafka.KafkaSnapshots.SnapshotHeader;
import io.locker.kafka.KafkaSubscription.RecordListener;
import io.locker.kafka.KafkaTopics.ExistingTopics;
import io.locker.spi.Capabilities;
import io.locker.spi.LogBackend;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a topic as a log. The index of an entry is its offset plus one; other records may lie between
 * entries.
 *
 * <p>It remembers the topic's id, and checks it again whenever a snapshot is requested, which a participant does each
 * time it joins.
 */
final class KafkaLog implements LogBackend {
    private static final int TRIES = 5;

    private final KafkaClientFactory clients;
    private final KafkaAppender appender;
    private final KafkaTopics topics;
    private final KafkaSnapshots snapshots;
    private final TopicPartition topicPartition;
    private final Runnable atClose;
    private final Set<KafkaSubscription> followings = ConcurrentHashMap.newKeySet();
    private volatile KnownTopic pin;
    private volatile boolean loading;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The topic as last seen, and the creation of this log, if known. */
    private record KnownTopic(
            ExistingTopics found, @Nullable LogCreation made) {
        Uuid topic() {
            return found.id();
        }
    }

    /** Creates the log of a partition, without I/O. It calls {@code atClose} once, when it is closed. */
    KafkaLog(KafkaSharedClients shared, ExistingTopics found, int partition, Runnable atClose) {
        clients = shared.clients();
        appender = shared.appender();
        topics = shared.topics();
        topicPartition = new TopicPartition(shared.address().topic(), partition);
        snapshots = new KafkaSnapshots(shared, partition);
        pin = new KnownTopic(found, null);
        this.atClose = atClose;
    }

    @Override
    public Capabilities capabilities() {
        return KafkaBackend.CAPABILITIES;
    }

    private void check() {
        if (closed.get()) {
            throw new BackendUnavailableException("The connection to Kafka is closed. place=" + topicPartition, null);
        }
    }

    @Override
    public long append(String entry) {
        check();
        byte[] value = entry.getBytes(StandardCharsets.UTF_8);
        return appender.append(KafkaRecordFormat.of(Kind.ENTRY, topicPartition, pin.topic(), new byte[0], value)) + 1;
    }

    @Override
    public Subscription follow(long from, Follower follower) {
        return follow(from, new KafkaSubscription.EntriesOnly(follower));
    }

    /** Subscribes to the entries, and to the fenced writes between them. */
    Subscription follow(long from, RecordListener taker) {
        check();
        KafkaRangeReader reader = KafkaRangeReader.ofWhatComes(clients, topicPartition);
        KafkaSubscription following;
        try {
            long begin = reader.begin();
            if (from - 1 < begin) {
                throw new BackendUnavailableException(
                        "The log no longer has this entry. index=" + from + " first=" + (begin + 1), null);
            }
            following = new KafkaSubscription(
                    new KafkaTailReader(clients, topicPartition, reader.handOver(), Math.min(from - 1, reader.end())),
                    new KafkaSubscription.SubscriptionSource(
                            from, pin.topic(), clients.errors(), topics::isAnother, followings::remove),
                    taker);
        } catch (KafkaException e) {
            reader.close();
            throw clients.errors().unavailable(e);
        } catch (RuntimeException | Error e) {
            reader.close();
            throw e;
        }
        followings.add(following);
        DaemonThreads.start("locker-kafka-" + topicPartition, following);
        if (closed.get()) {
            endAll();
        }
        return following;
    }

    /** Appends a fenced write, whose validity its readers decide, and returns its index. */
    long write(byte[] key, byte[] value) {
        check();
        return appender.append(KafkaRecordFormat.of(Kind.WRITE, topicPartition, pin.topic(), key, value)) + 1;
    }

    /** Returns the oldest readable index: that of the oldest snapshot, or 0 if the log still has its first entries. */
    long oldest() {
        made();
        return snapshots.oldest(pin.topic());
    }

    /** Returns the newest snapshot at or before an index; empty if the log must be read from its start. */
    Optional<Snapshot> before(long index) {
        made();
        AvailableSnapshots view = snapshots.survey(pin.topic(), index);
        Optional<Snapshot> snapshot = view.newest().flatMap(snapshots::load);
        if (snapshot.isEmpty() && view.begin() > 0) {
            throw new BackendUnavailableException(
                    "The entries before this index have been deleted; read more often, or raise the parameter 'keep'."
                            + " place=" + topicPartition + " index=" + index + " first=" + (view.begin() + 1),
                    null);
        }
        return snapshot;
    }

    @Override
    public void save(Snapshot snapshot) {
        check();
        LogCreation made = made();
        KnownTopic now = pin;
        Optional<SnapshotHeader> present = snapshots.survey(now.topic()).newest();
        if (present.isEmpty() || present.get().index() < snapshot.index()) {
            snapshots.save(snapshot, now.topic(), made);
            AvailableSnapshots view = snapshots.survey(now.topic());
            view.newest().ifPresent(head -> snapshots.tidy(now.topic(), view.begin(), head));
        }
    }

    @Override
    public Optional<Snapshot> newest() {
        check();
        try {
            return loadNewest();
        } finally {
            loading = false;
        }
    }

    @Override
    public boolean isLoadingSnapshot() {
        return loading;
    }

    private Optional<Snapshot> loadNewest() {
        for (int tries = 0; tries < TRIES; tries++) {
            ExistingTopics found = reopenTopics();
            loading = true;
            Optional<SnapshotHeader> head = survey(found);
            if (head.isEmpty()) {
                return Optional.empty();
            }
            Optional<Snapshot> snapshot = snapshots.load(head.get());
            if (snapshot.isPresent()) {
                return snapshot;
            }
        }
        throw new BackendUnavailableException(
                "The newest snapshot was repeatedly replaced while it was being read. place=" + topicPartition, null);
    }

    private ExistingTopics reopenTopics() {
        ExistingTopics known = pin.found;
        ExistingTopics found = topics.reopen(known, appender::reset);
        if (found.partitions() != known.partitions()) {
            // This client would map a lock to a different partition than new clients do.
            throw BackendUnavailableException.lasting(
                    "The topic was re-created with a different number of partitions; restart this client. topic="
                            + topicPartition.topic() + " partitions=" + found.partitions() + " before="
                            + known.partitions(),
                    null);
        }
        return found;
    }

    /** Determines how the log was created, and returns the header of the newest snapshot. */
    private Optional<SnapshotHeader> survey(ExistingTopics found) {
        AvailableSnapshots view = snapshots.survey(found.id());
        if (view.newest().isEmpty() && view.begin() > 0) {
            throw lost(view.begin());
        }
        pin = new KnownTopic(found, view.newest().map(SnapshotHeader::origin).orElseGet(() -> firstMade(found)));
        return view.newest();
    }

    private BackendUnavailableException lost(long begin) {
        return new BackendUnavailableException(
                "The log has lost its first entries and has no snapshot of them, so the holders are unknown; stop all"
                        + " clients, delete the topic and its snapshots, and restart the clients. place="
                        + topicPartition + " first=" + (begin + 1) + " snapshots=" + snapshots.topic(),
                null);
    }

    /** Reads the creation of an untrimmed log from its first record, which a client writes if there is none. */
    private LogCreation firstMade(ExistingTopics found) {
        for (int tries = 0; tries < 2; tries++) {
            ConsumerRecord<byte[], byte[]> first = firstOurs(found.id());
            if (first != null) {
                String partitions = KafkaRecordFormat.text(first);
                boolean says = KafkaRecordFormat.is(Kind.MADE, first) && partitions.matches("[0-9]{1,6}");
                return new LogCreation(
                        KafkaRecordFormat.micros(first), says ? Integer.parseInt(partitions) : found.partitions());
            }
            byte[] value = Integer.toString(found.partitions()).getBytes(StandardCharsets.UTF_8);
            appender.append(KafkaRecordFormat.of(Kind.MADE, topicPartition, found.id(), new byte[0], value));
        }
        throw new BackendUnavailableException(
                "The log does not retain appended entries. place=" + topicPartition, null);
    }

    private @Nullable ConsumerRecord<byte[], byte[]> firstOurs(Uuid topic) {
        FirstRecord first = new FirstRecord();
        try (KafkaRangeReader reader = new KafkaRangeReader(clients, topicPartition)) {
            reader.read(reader.begin(), reader.end(), record -> {
                first.record = KafkaRecordFormat.origin(record, topic) == Origin.OURS ? record : null;
                return first.record == null;
            });
        }
        return first.record;
    }

    /** A holder for the record that was found. */
    private static final class FirstRecord {
        private @Nullable ConsumerRecord<byte[], byte[]> record;
    }

    /**
     * Checks that the number of partitions is unchanged. A lock's partition depends on it, so a change would split the
     * lock.
     */
    void checkPartitions() {
        LogCreation made = made();
        int now = pin.found.partitions();
        if (made.partitions() != now) {
            throw BackendUnavailableException.lasting(
                    "The number of the topic's partitions has changed, so locks would map to the wrong partitions."
                            + " topic=" + topicPartition.topic() + " partitions=" + now + " made="
                            + made.partitions()
                            + " change=\"stop all clients, delete the topic and its snapshots, and restart the"
                            + " clients\"",
                    null);
        }
    }

    @Override
    public void discardSilentConnections(Duration silence) {
        appender.discardIfSilent(topicPartition.partition(), silence.toNanos());
        followings.forEach(following -> following.renewIfSilent(silence.toNanos()));
    }

    @Override
    public long madeAt() {
        check();
        return made().micros();
    }

    private LogCreation made() {
        LogCreation made = pin.made;
        if (made == null) {
            survey(reopenTopics());
            made = pin.made;
        }
        if (made == null) {
            throw new BackendUnavailableException(
                    "The log was re-created while it was being read. place=" + topicPartition, null);
        }
        return made;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            endAll();
            atClose.run();
        }
    }

    private void endAll() {
        followings.forEach(following -> following.end(
                new BackendUnavailableException("The connection to Kafka is closed. place=" + topicPartition, null)));
    }
}
