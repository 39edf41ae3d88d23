package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.kafka.KafkaWrites.Reader;
import io.locker.kafka.KafkaWrites.Write;
import io.locker.replica.DivergedException;
import io.locker.replica.ParticipantSettings;
import io.locker.replica.Replica;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.spi.LogBackend.Subscription;
import io.locker.statemachine.Grant;
import io.locker.statemachine.UnreadableDataException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Applies the entries of a log as every participant does, and reports the valid writes between them. */
final class FencedWriteReader implements KafkaSubscription.RecordListener {
    private static final ParticipantSettings SETTINGS = ParticipantSettings.of("reads-writes");

    private final Replica replica;
    private final long after;
    private final Reader reader;
    private boolean over;

    private FencedWriteReader(Replica replica, long after, Reader reader) {
        this.replica = replica;
        this.after = after;
        this.reader = reader;
    }

    static Subscription begin(KafkaLog log, long after, Reader reader) {
        Optional<Snapshot> snapshot = log.before(after == 0 ? log.oldest() : after);
        Replica replica = snapshot.map(found -> Replica.of(SETTINGS, found))
                .orElseGet(() -> Replica.ofNew(SETTINGS, log.madeAt()));
        return log.follow(replica.index() + 1, new FencedWriteReader(replica, after, reader));
    }

    @Override
    public void entry(Entry entry) {
        if (over) {
            return;
        }
        try {
            replica.apply(entry);
        } catch (UnreadableDataException | DivergedException e) {
            ended(new BackendUnavailableException("The log cannot be read any further. index=" + entry.index(), e));
        }
    }

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record) {
        String[] parts = KafkaRecordFormat.text(record).split("\n", 2);
        byte[] key = record.key();
        long index = KafkaRecordFormat.index(record);
        if (over || key == null || parts.length < 2 || index <= after) {
            return;
        }
        LockName lock = new LockName(new String(key, StandardCharsets.UTF_8));
        FencingToken token = FencingToken.parse(parts[0]);
        if (holds(lock, token)) {
            reader.write(new Write(lock, token, index, parts[1]));
        }
    }

    /**
     * Returns whether the token's holder has the lock at this position. The log does not see hand-overs inside a
     * process.
     */
    private boolean holds(LockName lock, FencingToken token) {
        return replica.table().lock(lock).stream()
                .flatMap(state -> state.grants().stream())
                .filter(grant -> grant.claim().demand().mode() != LockMode.SHARED)
                .mapToLong(Grant::token)
                .anyMatch(held -> held / FencingToken.STEP == token.revision());
    }

    @Override
    public void ended(BackendUnavailableException why) {
        if (!over) {
            over = true;
            reader.ended(why);
        }
    }
}
