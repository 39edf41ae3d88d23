package io.locker.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Appends records, and waits until enough replicas have them. One producer serves all threads. If it fails or stops
 * responding, it is replaced together with all its connections.
 */
final class KafkaAppender implements AutoCloseable {
    private final KafkaClientFactory clients;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private @Nullable KafkaProducer<byte[], byte[]> producer;

    @GuardedBy("mutex")
    private boolean closed;

    private volatile long createdAt;
    private final Map<Thread, RunningAppend> running = new ConcurrentHashMap<>();

    private record RunningAppend(KafkaProducer<byte[], byte[]> producer, int partition, long start) {}

    KafkaAppender(KafkaClientFactory clients) {
        this.clients = clients;
    }

    private KafkaProducer<byte[], byte[]> producer() {
        synchronized (mutex) {
            if (closed) {
                throw new BackendUnavailableException("The connection to Kafka is closed.", null);
            }
            KafkaProducer<byte[], byte[]> present = producer;
            if (present == null) {
                present = clients.producer();
                createdAt = clients.nanos();
                producer = present;
            }
            return present;
        }
    }

    /** Creates the producer early, so that it connects and gets its id while other requests are in progress. */
    void begin() {
        producer();
    }

    /** Makes the producer ready, so that the first append is as fast as the others. */
    void warmUp(String topic) {
        try {
            producer().partitionsFor(topic);
        } catch (KafkaException e) {
            throw clients.errors().unavailable(e);
        }
    }

    /** Appends a record, and returns its offset. */
    long append(ProducerRecord<byte[], byte[]> record) {
        RunningAppend append = new RunningAppend(producer(), record.partition(), clients.nanos());
        // The producer calls back on the caller's thread only if it refuses a record without queueing it.
        Thread caller = Thread.currentThread();
        AtomicBoolean refused = new AtomicBoolean();
        Callback noteRefusal =
                (metadata, failure) -> refused.set(failure != null && caller.equals(Thread.currentThread()));
        running.put(caller, append);
        try {
            Future<RecordMetadata> sent = append.producer.send(record, noteRefusal);
            return await(append.producer, sent, append.start, !refused.get());
        } catch (KafkaException | IllegalStateException e) {
            throw failed(append.producer, e, false);
        } finally {
            running.remove(caller);
        }
    }

    /** Discards the producer if an append to the partition has waited for the given nanoseconds. That append fails. */
    void discardIfSilent(int partition, long silence) {
        if (clients.nanos() - createdAt < KafkaClientFactory.STARTUP_TIME) {
            return;
        }
        for (RunningAppend append : running.values()) {
            if (append.partition == partition && clients.nanos() - append.start >= silence) {
                discard(append.producer);
            }
        }
    }

    /** Discards the current producer, with its connections and what it remembers of the topic. */
    void reset() {
        synchronized (mutex) {
            if (producer != null) {
                discard(producer);
            }
        }
    }

    /** Returns false if the producer had been discarded before. */
    private boolean discard(KafkaProducer<byte[], byte[]> used) {
        synchronized (mutex) {
            if (!used.equals(producer)) {
                return false;
            }
            producer = null;
        }
        DaemonThreads.start("locker-kafka-close", () -> used.close(Duration.ZERO));
        return true;
    }

    private long await(KafkaProducer<byte[], byte[]> used, Future<RecordMetadata> sent, long start, boolean queued) {
        long left = clients.timeout().toNanos() - (clients.nanos() - start);
        try {
            return clients.accepted(sent.get(Math.max(0, left), TimeUnit.NANOSECONDS))
                    .offset();
        } catch (ExecutionException e) {
            throw failed(used, e, queued);
        } catch (TimeoutException e) {
            discard(used);
            throw clients.errors().tooLate();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw clients.errors().interrupted(e);
        }
    }

    /** A producer that was discarded reports only that it is closed, which would hide the reason. */
    private LockException failed(KafkaProducer<byte[], byte[]> used, Throwable failure, boolean queued) {
        boolean aborted = !discard(used) && !(KafkaErrors.cause(failure) instanceof ApiException);
        return clients.errors()
                .appendFailed(aborted ? new org.apache.kafka.common.errors.TimeoutException(failure) : failure, queued);
    }

    @Override
    public void close() {
        KafkaProducer<byte[], byte[]> last;
        synchronized (mutex) {
            closed = true;
            last = producer;
            producer = null;
        }
        if (last != null) {
            last.close(Duration.ZERO);
        }
    }
}
