package io.locker.kafka.guard;

import io.locker.api.DurationText;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;

/**
 * Thrown when Kafka refuses a transaction that took too long. Nothing was committed, and the guard can write again.
 *
 * <p>In one rare case, this is thrown although the records are committed: Kafka accepts the overdue commit, its
 * response is lost, and a stale holder initializes its producer before the commit is retried.
 */
public final class TransactionTimeoutException extends KafkaException {
    private static final long serialVersionUID = 1L;

    TransactionTimeoutException(Duration took, Duration timeout, Throwable cause) {
        super(
                "The transaction took longer than transaction.timeout.ms and was refused; send less at a time, or raise"
                        + " the setting. took=" + DurationText.of(took) + " timeout=" + DurationText.of(timeout),
                cause);
    }
}
