package io.locker.kafka.guard;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * The records of one transaction, and whether Kafka accepted them all. The commit alone cannot establish that:
 *
 * <ul>
 *   <li>A producer looks for unsent records and then for a commit, without a lock around both. A commit that comes in
 *       between overtakes the last records, and only a part of the transaction is committed.
 *   <li>A commit reports a refused record just like its own refusal, after which the outcome is unknown.
 * </ul>
 */
final class SentRecords<K, V> {
    private final Producer<K, V> producer;
    private final AtomicReference<@Nullable Exception> firstFailure = new AtomicReference<>();

    SentRecords(Producer<K, V> producer) {
        this.producer = producer;
    }

    /** Thrown if the wait for acknowledgements timed out; the producer has then been closed. */
    static final class NotAcknowledgedException extends KafkaException {
        private static final long serialVersionUID = 1L;

        NotAcknowledgedException() {
            super("Kafka did not acknowledge the records within the transaction timeout.");
        }
    }

    /** The producer to send with. A proxy, because the interface has other methods in each version of Kafka. */
    @SuppressWarnings("unchecked")
    Producer<K, V> producer() {
        return (Producer<K, V>) Proxy.newProxyInstance(
                Producer.class.getClassLoader(),
                new Class<?>[] {Producer.class},
                (proxy, method, arguments) -> method.getName().equals("send")
                        ? send(
                                (ProducerRecord<K, V>) arguments[0],
                                arguments.length > 1 ? (Callback) arguments[1] : null)
                        : forward(method, arguments));
    }

    private Future<RecordMetadata> send(ProducerRecord<K, V> record, @Nullable Callback callback) {
        return producer.send(record, (metadata, failure) -> {
            firstFailure.compareAndSet(null, failure);
            if (callback != null) {
                callback.onCompletion(metadata, failure);
            }
        });
    }

    private @Nullable Object forward(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(producer, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Waits until Kafka has answered every record, and throws the first failure. */
    void awaitAcknowledged(TimeSource time, Duration timeout) throws Exception {
        // A flush has no time limit while the producer looks for its coordinator. Closing the producer ends it.
        AtomicBoolean ended = new AtomicBoolean();
        TimeSource.Timer timer = time.at(time.nanos() + timeout.toNanos(), () -> {
            if (ended.compareAndSet(false, true)) {
                closeInBackground();
            }
        });
        try {
            producer.flush();
        } finally {
            timer.cancel();
        }
        if (!ended.compareAndSet(false, true)) {
            throw new NotAcknowledgedException();
        }
        Exception failure = firstFailure.get();
        if (failure != null) {
            throw failure;
        }
    }

    /** Closes the producer on another thread, because closing blocks and the timer thread must not. */
    private void closeInBackground() {
        DaemonThreads.start("locker-kafka-guard-close", () -> producer.close(Duration.ZERO));
    }
}
