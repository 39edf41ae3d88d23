package io.locker.rabbitmq;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.BackendBugException;
import io.locker.internal.DaemonThreads;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.rabbitmq.RabbitStreamReader.Arrival;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Follower;
import io.locker.spi.LogBackend.Subscription;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The delivery to one follower, on a thread of its own. */
final class RabbitSubscription implements Subscription {
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(1);

    private final RabbitLogConnection link;
    private final long from;
    private final long begin;
    private final Follower follower;
    private final ReentrantLock calling = new ReentrantLock();
    private final RabbitStreamReader reading;
    private volatile boolean live;
    private volatile boolean stopped;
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
     * Begins.
     *
     * @param from the first offset to deliver
     * @param end the offset behind the last message that is known; one beyond it RabbitMQ would never deliver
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

    /** Delivers it if it is an entry; says whether to go on. */
    private boolean take(Arrival arrival, boolean forgotten) {
        calling.lock();
        try {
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
        } finally {
            calling.unlock();
        }
    }

    /**
     * Says whether entries before an offset may be gone. RabbitMQ numbers notes of its own too, such as one at the
     * beginning of each file, and delivers none of them. As it forgets from the beginning on, nothing is gone while
     * something that lies before is still there.
     */
    private boolean hasForgotten(long offset) {
        return link.first() >= (next == begin ? offset : next);
    }

    /** What a later version wrote is passed on as it is, so that it is refused. */
    private boolean isEntry(RabbitMessage message) {
        return message.kind() == Kind.UNKNOWN
                || (message.kind() == Kind.ENTRY && message.made() == link.logCreatedAt());
    }

    private void end(BackendUnavailableException why) {
        stop();
        calling.lock();
        try {
            if (!over) {
                over = true;
                follower.ended(why);
            }
        } finally {
            calling.unlock();
        }
    }

    /** Whether nobody is delivered to any more, though messages may still arrive. */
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
        calling.lock();
        try {
            over = true;
        } finally {
            calling.unlock();
        }
    }
}
