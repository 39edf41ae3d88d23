package io.locker.kafka.guard;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.guards.ClaimLostException;
import io.locker.guards.ClaimThenVerify;
import io.locker.guards.StaleTokenException;
import io.locker.internal.failure.Causes;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;

/**
 * A guard that writes to Kafka topics in transactions that a stale holder of a lock cannot commit.
 *
 * <p>All holders of a lock use one {@code transactional.id}, such as the lock's name. Kafka admits only the producer
 * that was initialized last, so a stale holder that initializes its producer fences the current one. The guard
 * therefore reads the lock <i>after</i> each initialization and before it writes. A stale holder then finds that it has
 * lost the lock. A current holder that was fenced finds that it still has the lock, and initializes again.
 *
 * <pre>{@code
 * try (var guard = new TransactionalGuard<>(lock, hold, () -> new KafkaProducer<>(settings))) {
 *     guard.write(producer -> producer.send(new ProducerRecord<>("orders", "42", "shipped")));
 * }
 * }</pre>
 *
 * <p>Consumers must use {@code isolation.level=read_committed}, all holders and no other producers must use the
 * {@code transactional.id}, and the lock must be readable. Kafka expires a {@code transactional.id} that is unused for
 * {@code transactional.id.expiration.ms} (seven days). A holder that pauses for longer must initialize again, and the
 * guard then detects that it is stale. This class is not thread-safe.
 *
 * <p>A consumer group is no substitute for this guard. A consumer that has lost its partition cannot commit offsets,
 * but can still write to topics.
 *
 * @param <K> the type of the records' keys
 * @param <V> the type of the records' values
 */
public final class TransactionalGuard<K, V> implements AutoCloseable {
    private static final Duration KAFKAS_TIMEOUT = Duration.ofMinutes(1);

    private final ClaimThenVerify<InitializedProducer<K, V>> writer;
    private final Hold hold;
    private final Duration timeout;
    private final TimeSource time;

    /** A producer that is closed without waiting, because its uncommitted records are to be aborted anyway. */
    private record InitializedProducer<K, V>(Producer<K, V> producer) implements AutoCloseable {
        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }

    /**
     * Creates a guard for producers with Kafka's default {@code transaction.timeout.ms} of one minute. The first write
     * initializes a producer.
     *
     * @param lock the lock
     * @param hold a hold of that lock; must not be shared
     * @param producers the factory that creates the producers
     * @throws IllegalArgumentException if the hold is shared, or belongs to another lock
     */
    public TransactionalGuard(DistributedLock lock, Hold hold, Producers<K, V> producers) {
        this(lock, hold, producers, KAFKAS_TIMEOUT);
    }

    /**
     * Creates a guard for producers with another {@code transaction.timeout.ms}. The guard needs the value because
     * Kafka reports a timed-out transaction like a fenced one, and a producer does not expose its settings.
     *
     * @param lock the lock
     * @param hold a hold of that lock; must not be shared
     * @param producers the factory that creates the producers
     * @param transactionTimeout the {@code transaction.timeout.ms} of these producers
     * @throws IllegalArgumentException if the hold is shared or belongs to another lock, or the timeout is not positive
     */
    public TransactionalGuard(DistributedLock lock, Hold hold, Producers<K, V> producers, Duration transactionTimeout) {
        this(lock, hold, producers, transactionTimeout, TimeSource.system());
    }

    TransactionalGuard(DistributedLock lock, Hold hold, Producers<K, V> producers, Duration timeout, TimeSource time) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("The transaction timeout must be positive. timeout=" + timeout);
        }
        this.hold = hold;
        this.timeout = timeout;
        this.time = time;
        writer = new ClaimThenVerify<>(lock, hold, token -> initialized(producers.make()));
    }

    private static <K, V> InitializedProducer<K, V> initialized(Producer<K, V> producer) {
        try {
            producer.initTransactions();
            return new InitializedProducer<>(producer);
        } catch (RuntimeException | Error e) {
            producer.close(Duration.ZERO);
            throw e;
        }
    }

    /**
     * A factory for producers with identical settings.
     *
     * @param <K> the type of the records' keys
     * @param <V> the type of the records' values
     */
    @FunctionalInterface
    public interface Producers<K, V> {

        /**
         * Creates a producer.
         *
         * @return a new producer with the {@code transactional.id} of the lock, not initialized; the guard closes it
         */
        Producer<K, V> make();
    }

    /**
     * A callback that sends the records of one transaction.
     *
     * @param <K> the type of the records' keys
     * @param <V> the type of the records' values
     */
    @FunctionalInterface
    public interface Sending<K, V> {

        /**
         * Sends the records. May be called again if the producer was fenced although the hold is still valid.
         *
         * @param producer the producer; the callback must not begin or end transactions
         * @throws Exception if sending fails; the transaction is aborted, and the exception is propagated
         */
        void send(Producer<K, V> producer) throws Exception;
    }

    /**
     * Sends records in one transaction.
     *
     * @param sending the callback that sends the records
     * @throws StaleTokenException if the lock has passed to a later holder; nothing was committed
     * @throws LockLostException if the hold was lost; nothing was committed
     * @throws IllegalStateException if the hold was released; nothing was committed
     * @throws BackendUnavailableException if the lock could not be read; nothing was committed, and a retry is safe
     * @throws ClaimLostException if the producer was fenced repeatedly; nothing was committed
     * @throws TransactionTimeoutException if the transaction timed out; it was not retried, and nothing was committed,
     *     except in a rare case that {@link TransactionTimeoutException} describes
     * @throws KafkaException if any other Kafka error occurs. If Kafka failed or fenced the producer during the commit,
     *     the records may have been committed
     * @throws Exception if {@code sending} throws any other exception; nothing was committed
     */
    public void write(Sending<K, V> sending) throws Exception {
        AtomicReference<@Nullable TransactionTimeoutException> timedOut = new AtomicReference<>();
        writer.write(claimed -> {
            // Thrown only after the lock was read again: a holder that was paused must learn that it lost the lock.
            TransactionTimeoutException earlier = timedOut.get();
            if (earlier != null) {
                throw earlier;
            }
            long begin = time.nanos();
            try {
                send(claimed.producer, sending);
            } catch (Exception e) {
                Duration took = Duration.ofNanos(time.nanos() - begin);
                if (!timedOut(e, took)) {
                    throw e;
                }
                timedOut.set(new TransactionTimeoutException(took, timeout, e));
                throw new ClaimLostException(e);
            }
            commit(claimed.producer, Duration.ofNanos(time.nanos() - begin));
            return claimed;
        });
    }

    /** Performs all steps before the commit. If this fails, nothing is committed, and sending again is safe. */
    private void send(Producer<K, V> producer, Sending<K, V> sending) throws Exception {
        try {
            producer.beginTransaction();
            SentRecords<K, V> records = new SentRecords<>(producer);
            sending.send(records.producer());
            records.awaitAcknowledged(time, timeout);
            hold.check();
        } catch (Exception | Error e) {
            if (isFenced(e)) {
                throw new ClaimLostException(e);
            }
            abort(producer, e);
            // The abort can overtake the last record, which would join this producer's next transaction.
            writer.close();
            throw e;
        }
    }

    /**
     * A producer repeats a commit whose answer was lost. If another producer was initialized meanwhile, Kafka refuses
     * the repetition although it has committed. So a refusal proves nothing here, and the records are not sent again.
     */
    private void commit(Producer<K, V> producer, Duration took) {
        try {
            producer.commitTransaction();
        } catch (RuntimeException e) {
            writer.close();
            if (timedOut(e, took) && hold.isValid()) {
                throw new TransactionTimeoutException(took, timeout, e);
            }
            if (isFenced(e)) {
                throw new KafkaException(
                        "The producer was fenced during the commit, and the records may have been committed. Read the"
                                + " topic before you send them again. lock=" + hold.name(),
                        e);
            }
            throw e;
        }
    }

    /** Kafka 4 may report an invalid state for a transaction that it has aborted. */
    private boolean timedOut(Exception failure, Duration took) {
        return took.compareTo(timeout) >= 0
                && (isFenced(failure)
                        || Causes.include(failure, InvalidTxnStateException.class)
                        || failure instanceof SentRecords.NotAcknowledgedException);
    }

    /** Returns whether the producer was fenced, which it may report only as the cause of a later failure. */
    private static boolean isFenced(Throwable failure) {
        return Causes.include(failure, ProducerFencedException.class)
                || Causes.include(failure, InvalidProducerEpochException.class);
    }

    private static void abort(Producer<?, ?> producer, Throwable why) {
        try {
            producer.abortTransaction();
        } catch (RuntimeException e) {
            // A producer that has failed permanently throws the same exception again.
            if (!e.equals(why)) {
                why.addSuppressed(e);
            }
        }
    }

    /** Closes the producer, if there is one. Never throws, and may be called again. */
    @Override
    public void close() {
        writer.close();
    }
}
