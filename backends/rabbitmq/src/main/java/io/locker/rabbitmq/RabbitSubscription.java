package io.locker.rabbitmq;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.BackendBugException;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.rabbitmq.RabbitStreamReader.Arrival;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Follower;
import io.locker.spi.LogBackend.Subscription;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Delivers entries to one follower, on a dedicated thread. */
final class RabbitSubscription implements Subscription {
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(1);

    private final RabbitLogConnection link;
    private final long from;
    private final long begin;
    private final Follower follower;
    private final Object calling = new Object();
    private final RabbitStreamReader reading;
    private volatile boolean live;
    private volatile boolean stopped;

    @GuardedBy("calling")
    private boolean over;

    private long next;

    private RabbitSubscription(RabbitLogConnection link, long from, long begin, Follower follower) throws IOException {
        this.link = link;
        this.from = from;
        this.follower = follower;
        this.begin = begin;
        next = begin;
        reading = RabbitStreamReader.from(link, begin, this::arrived);
    }

    /**
     * Starts a subscription.
     *
     * @param from the first offset to deliver
     * @param end the offset after the last known message; RabbitMQ would never deliver from a later one
     */
    static RabbitSubscription begin(RabbitLogConnection link, long from, long end, Follower follower)
            throws IOException {
        RabbitSubscription follow = new RabbitSubscription(link, from, Math.min(from, end), follower);
        DaemonThreads.start("locker-rabbitmq-follow", follow::deliver);
        return follow;
    }

    private void arrived(long offset, @Nullable RabbitMessage message) {
        if (!live && offset >= link.highest()) {
            live = true;
            link.addLive(this);
        }
        link.seen(offset, message);
    }

    private void deliver() {
        try {
            while (true) {
                Arrival arrival = reading.next(PATIENCE);
                if (arrival != null && !take(arrival, arrival.offset() != next && hasForgotten(arrival.offset()))) {
                    return;
                }
            }
        } catch (BackendUnavailableException e) {
            end(e);
        } catch (InterruptedException e) {
            end(new BackendUnavailableException("The delivery was interrupted.", e));
        } catch (RuntimeException | Error e) {
            end(BackendUnavailableException.lasting(
                    "The delivery failed with an unexpected error.", new BackendBugException(e)));
        }
    }

    /** Delivers a message if it is an entry, and returns whether to continue. */
    private boolean take(Arrival arrival, boolean forgotten) {
        synchronized (calling) {
            if (over) {
                return false;
            }
            if (forgotten) {
                end(new BackendUnavailableException(
                        "The stream no longer has this entry. index=" + (next + 1) + " first=" + (arrival.offset() + 1)
                                + ' ' + link.location().shown(),
                        null));
                return false;
            }
            next = arrival.offset() + 1;
            RabbitMessage message = arrival.message();
            if (message != null && arrival.offset() >= from && isEntry(message)) {
                follower.entry(new Entry(arrival.offset() + 1, 0, 0, message.text()));
            }
            return !over;
        }
    }

    /**
     * Returns whether entries before an offset may have been dropped. A gap alone does not show that: RabbitMQ also
     * gives offsets to internal records, such as one at the start of each segment, and never delivers them. It drops
     * the oldest messages first, so nothing is lost while an earlier message still exists.
     */
    private boolean hasForgotten(long offset) {
        return link.first() >= (next == begin ? offset : next);
    }

    /** A message of a later version counts as an entry, so that the participant sees and refuses it. */
    private boolean isEntry(RabbitMessage message) {
        return message.kind() == Kind.UNKNOWN
                || (message.kind() == Kind.ENTRY && message.made() == link.logCreatedAt());
    }

    private void end(BackendUnavailableException why) {
        stop();
        synchronized (calling) {
            if (!over) {
                over = true;
                follower.ended(why);
            }
        }
    }

    /** Returns whether delivery has stopped, although messages may still arrive. */
    boolean isStopped() {
        return stopped;
    }

    private void stop() {
        stopped = true;
        link.removeLive(this);
        reading.close();
    }

    @Override
    public void close() {
        stop();
        synchronized (calling) {
            over = true;
        }
    }
}
