package io.locker.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.BackendUnavailableException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stream from a given position, through a consumer with its own channel.
 *
 * <p>Each message is passed to the listener immediately, on a thread of RabbitMQ's client, and is then queued. The
 * queue is bounded, because RabbitMQ stops sending until consumed messages are acknowledged.
 */
final class RabbitStreamReader implements AutoCloseable {
    private static final int PREFETCH = 200;
    private static final int ACKNOWLEDGE_EVERY = 50;

    /** RabbitMQ ends a channel that leaves something unacknowledged for half an hour. */
    private static final long ACKNOWLEDGE_AFTER = TimeUnit.MINUTES.toNanos(1);

    /** A listener that sees each message before it is consumed. Must not block. */
    interface ArrivalListener {
        void arrived(long offset, @Nullable RabbitMessage message);
    }

    /**
     * A received message.
     *
     * @param offset its zero-based offset in the stream
     * @param message its content; null if Locker did not write it
     * @param tag its delivery tag; negative for the end marker
     */
    record Arrival(long offset, @Nullable RabbitMessage message, long tag) {}

    private static final Arrival END = new Arrival(-1, null, -1);

    private final RabbitLogConnection link;
    private final Channel channel;
    private final ArrivalListener listener;
    private final boolean taken;
    private final LinkedBlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
    private final AtomicReference<@Nullable BackendUnavailableException> end = new AtomicReference<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private long lastTag;
    private int unacknowledged;
    private long acknowledged;

    private RabbitStreamReader(RabbitLogConnection link, Channel channel, ArrivalListener listener, boolean taken) {
        this.link = link;
        this.channel = channel;
        this.listener = listener;
        this.taken = taken;
        acknowledged = link.time().nanos();
    }

    /** Passes all new messages to the listener only, without queuing them. Once this returns, none is missed. */
    static RabbitStreamReader ofTail(RabbitLogConnection link, ArrivalListener listener) throws IOException {
        RabbitStreamReader reading = open(link, "next", listener, false);
        // A response to another request on the same channel proves that the consumer has started.
        reading.channel.basicQos(PREFETCH);
        return reading;
    }

    /** Starts reading from an offset, or from "first" for the oldest retained message. */
    static RabbitStreamReader from(RabbitLogConnection link, Object from, ArrivalListener listener) throws IOException {
        return open(link, from, listener, true);
    }

    private static RabbitStreamReader open(
            RabbitLogConnection link, Object from, ArrivalListener listener, boolean taken) throws IOException {
        Channel channel = link.openChannel();
        RabbitStreamReader reading = new RabbitStreamReader(link, channel, listener, taken);
        link.began(reading);
        channel.basicQos(PREFETCH);
        channel.basicConsume(link.location().stream(), false, Map.of("x-stream-offset", from), reading.consumer());
        return reading;
    }

    private DefaultConsumer consumer() {
        return new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                arrived(envelope.getDeliveryTag(), properties, body);
            }

            @Override
            public void handleCancel(String tag) {
                link.fail(new BackendUnavailableException(
                        "RabbitMQ cancelled the consumer: the stream was deleted, or its node is down. "
                                + link.location().shown(),
                        null));
            }

            @Override
            public void handleShutdownSignal(String tag, ShutdownSignalException signal) {
                end(RabbitErrors.ended(signal));
            }
        };
    }

    private void arrived(long tag, AMQP.BasicProperties properties, byte[] body) {
        Map<String, Object> headers = properties.getHeaders();
        if (headers == null || !(headers.get("x-stream-offset") instanceof Number number)) {
            link.fail(new BackendUnavailableException(
                    "The queue is not a stream; delete it, or choose another name. "
                            + link.location().shown(),
                    null));
            return;
        }
        RabbitMessage message = RabbitMessage.read(body);
        listener.arrived(number.longValue(), message);
        if (taken) {
            arrivals.add(new Arrival(number.longValue(), message, tag));
        } else {
            acknowledge(tag);
        }
    }

    /** Tells current and future callers that no more messages will arrive. */
    void end(BackendUnavailableException why) {
        if (end.compareAndSet(null, why)) {
            arrivals.add(END);
            link.ended(this);
        }
    }

    /**
     * Takes the next message, or returns null if none arrives in time. Only for one thread at a time.
     *
     * @throws BackendUnavailableException if the reader has ended
     */
    @Nullable
    Arrival next(long nanos) throws InterruptedException {
        Arrival arrival = arrivals.poll();
        if (arrival == null) {
            arrival = arrivals.poll(nanos, TimeUnit.NANOSECONDS);
        }
        if (arrival == null || link.time().nanos() - acknowledged >= ACKNOWLEDGE_AFTER) {
            acknowledge(lastTag);
        }
        if (arrival != null && arrival.tag < 0) {
            arrivals.add(END);
            BackendUnavailableException why = end.get();
            throw why == null ? new BackendUnavailableException("The consumer has stopped.", null) : why;
        }
        if (arrival != null) {
            lastTag = arrival.tag;
            unacknowledged++;
            if (unacknowledged >= ACKNOWLEDGE_EVERY) {
                acknowledge(lastTag);
            }
        }
        return arrival;
    }

    private void acknowledge(long tag) {
        if (taken) {
            acknowledged = link.time().nanos();
            if (unacknowledged == 0) {
                return;
            }
        }
        unacknowledged = 0;
        try {
            channel.basicAck(tag, true);
        } catch (IOException | AlreadyClosedException e) {
            // The failure that closed the channel also ends this reader.
        }
    }

    /** Closes the reader. */
    @Override
    public void close() {
        end(new BackendUnavailableException("The consumer was closed.", null));
        // Closing a channel twice frees its number too early, which corrupts the next channel with that number.
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        link.later(() -> {
            try {
                channel.abort();
            } catch (IOException | AlreadyClosedException e) {
                // The channel is already closed.
            }
        });
    }
}
