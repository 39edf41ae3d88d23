package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.BackendBugException;
import io.locker.kafka.KafkaRecordFormat.Kind;
import io.locker.kafka.KafkaRecordFormat.Origin;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Follower;
import io.locker.spi.LogBackend.Subscription;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The delivery of a partition to somebody, on a daemon thread of its own. */
final class KafkaSubscription implements Subscription, Runnable {

    private final KafkaTailReader reader;
    private final SubscriptionSource route;
    private final RecordListener taker;
    private final ReentrantLock calling = new ReentrantLock();
    private volatile boolean ended;

    /** Takes what is delivered. */
    interface RecordListener extends Follower {

        /** Takes what was written under a lock, at its place between the entries. */
        void write(ConsumerRecord<byte[], byte[]> record);
    }

    /** Somebody who wants entries only. */
    record EntriesOnly(Follower follower) implements RecordListener {
        @Override
        public void entry(Entry entry) {
            follower.entry(entry);
        }

        @Override
        public void write(ConsumerRecord<byte[], byte[]> record) {
            // It says nothing about locks.
        }

        @Override
        public void ended(BackendUnavailableException why) {
            follower.ended(why);
        }
    }

    /**
     * What is followed, and who has to be asked about it.
     *
     * @param from the first index to deliver
     * @param topic the id that the topic had
     * @param errors says what went wrong
     * @param isAnother asks whether the topic has another id now
     * @param atEnd told when the delivery is over
     */
    record SubscriptionSource(
            long from, Uuid topic, KafkaErrors errors, Predicate<Uuid> isAnother, Consumer<KafkaSubscription> atEnd) {}

    KafkaSubscription(KafkaTailReader reader, SubscriptionSource route, RecordListener taker) {
        this.reader = reader;
        this.route = route;
        this.taker = taker;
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
            why = route.errors.unavailable(e);
        } catch (RuntimeException | Error e) {
            why = BackendUnavailableException.lasting(
                    "The subscriber failed to process an entry.", new BackendBugException(e));
        } finally {
            reader.close();
            route.atEnd.accept(this);
        }
        if (why != null) {
            end(why);
        }
    }

    private void take(ConsumerRecord<byte[], byte[]> record) {
        Origin origin = KafkaRecordFormat.origin(record, route.topic);
        if (origin == Origin.FOREIGN && KafkaRecordFormat.isLockers(record) && route.isAnother.test(route.topic)) {
            throw new BackendUnavailableException("The Kafka topic was deleted and re-created.", null);
        }
        if (KafkaRecordFormat.index(record) < route.from || origin == Origin.FOREIGN) {
            return;
        }
        calling.lock();
        try {
            if (!ended) {
                hand(record, origin);
            }
        } finally {
            calling.unlock();
        }
    }

    private void hand(ConsumerRecord<byte[], byte[]> record, Origin origin) {
        if (origin == Origin.LATER) {
            taker.entry(KafkaRecordFormat.later(record));
        } else if (KafkaRecordFormat.is(Kind.ENTRY, record)) {
            taker.entry(KafkaRecordFormat.entry(record));
        } else if (KafkaRecordFormat.is(Kind.WRITE, record)) {
            taker.write(record);
        }
    }

    /** Ends the delivery, and tells the follower why. */
    void end(@Nullable BackendUnavailableException why) {
        calling.lock();
        try {
            if (!ended) {
                ended = true;
                if (why != null) {
                    taker.ended(why);
                }
            }
        } finally {
            calling.unlock();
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
