package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.BackendBugException;
import io.locker.kafka.KafkaRecordFormat.Kind;
import io.locker.kafka.KafkaRecordFormat.Origin;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Follower;
import io.locker.spi.LogBackend.Subscription;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Delivers the records of a partition to a listener, on a dedicated daemon thread. */
final class KafkaSubscription implements Subscription, Runnable {

    private final KafkaTailReader reader;
    private final SubscriptionSource source;
    private final RecordListener listener;
    private final Object calling = new Object();
    private volatile boolean ended;

    /** A listener for entries and fenced writes. */
    interface RecordListener extends Follower {

        /** Receives a fenced write, in order with the entries. */
        void write(ConsumerRecord<byte[], byte[]> record);
    }

    /** An adapter for a follower that wants only entries. */
    record EntriesOnly(Follower follower) implements RecordListener {
        @Override
        public void entry(Entry entry) {
            follower.entry(entry);
        }

        @Override
        public void write(ConsumerRecord<byte[], byte[]> record) {
            // A fenced write does not affect any lock.
        }

        @Override
        public void ended(BackendUnavailableException why) {
            follower.ended(why);
        }
    }

    /**
     * The parameters of a subscription.
     *
     * @param from the first index to deliver
     * @param topic the topic's id when the subscription began
     * @param isAnother checks whether the topic's id has changed
     * @param atEnd called when the subscription ends
     */
    record SubscriptionSource(
            long from, Uuid topic, KafkaErrors errors, Predicate<Uuid> isAnother, Consumer<KafkaSubscription> atEnd) {}

    KafkaSubscription(KafkaTailReader reader, SubscriptionSource source, RecordListener listener) {
        this.reader = reader;
        this.source = source;
        this.listener = listener;
    }

    @Override
    public void run() {
        BackendUnavailableException why = null;
        try {
            while (!ended) {
                for (ConsumerRecord<byte[], byte[]> record : reader.poll()) {
                    take(record);
                }
            }
        } catch (BackendUnavailableException e) {
            why = e;
        } catch (KafkaException e) {
            why = source.errors.unavailable(e);
        } catch (RuntimeException | Error e) {
            why = BackendUnavailableException.lasting(
                    "The subscriber failed to process an entry.", new BackendBugException(e));
        } finally {
            reader.close();
            source.atEnd.accept(this);
        }
        if (why != null) {
            end(why);
        }
    }

    private void take(ConsumerRecord<byte[], byte[]> record) {
        Origin origin = KafkaRecordFormat.origin(record, source.topic);
        if (origin == Origin.FOREIGN && KafkaRecordFormat.isLockers(record) && source.isAnother.test(source.topic)) {
            throw new BackendUnavailableException("The Kafka topic was deleted and re-created.", null);
        }
        if (KafkaRecordFormat.index(record) < source.from || origin == Origin.FOREIGN) {
            return;
        }
        synchronized (calling) {
            if (!ended) {
                hand(record, origin);
            }
        }
    }

    private void hand(ConsumerRecord<byte[], byte[]> record, Origin origin) {
        if (origin == Origin.LATER) {
            listener.entry(KafkaRecordFormat.later(record));
        } else if (KafkaRecordFormat.is(Kind.ENTRY, record)) {
            listener.entry(KafkaRecordFormat.entry(record));
        } else if (KafkaRecordFormat.is(Kind.WRITE, record)) {
            listener.write(record);
        }
    }

    /** Ends the delivery, and tells the follower why. */
    void end(@Nullable BackendUnavailableException why) {
        synchronized (calling) {
            if (!ended) {
                ended = true;
                if (why != null) {
                    listener.ended(why);
                }
            }
        }
        reader.wakeUp();
    }

    void renewIfSilent(long silence) {
        reader.renewIfSilent(silence);
    }

    @Override
    public void close() {
        end(null);
    }
}
