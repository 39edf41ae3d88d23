package io.locker.redis.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.Backoff;
import io.locker.internal.store.WakeUpMessage;
import io.locker.internal.text.Digests;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.RedisErrors;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.store.RedisSubscription.PublishedMessage;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.HostPort;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Receives wake-ups on a dedicated connection and thread, for as long as there are sessions.
 *
 * <p>Each session has a channel. After a reconnect, each session is told that it may have missed wake-ups.
 *
 * <p>The thread that reads a wake-up gives the grant to the waiting caller. It checks the connection with a
 * subscription, because a cluster node that has lost the slot refuses a sharded one, but answers {@code PING}.
 */
final class RedisWakeUps implements AutoCloseable {
    /** After this much silence, the client checks that the server still responds. */
    private static final int SILENCE_MILLIS = 5_000;

    /** A session that does not exist. Subscribing to its channel serves as a harmless ping. */
    private static final String NOBODY = "";

    private static final Backoff RECONNECT = Backoff.ofMillis(10, 500);
    private static final Backoff AFTER_REFUSAL = Backoff.ofMillis(10, 3_000);

    private final RedisPrimaryFinder finder;
    private final RedisKeys keys;
    private final long timeout;
    private final TimeSource time;
    private final Map<String, WakeUpSubscriber> subscribers = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Ends the pause between two connections, for a new session or for the close. */
    private final Semaphore hurry = new Semaphore(0);

    /** Guards the following fields, and keeps subscriptions in order. */
    private final ReentrantLock mutex = new ReentrantLock();

    @GuardedBy("mutex")
    private @Nullable Thread thread;

    @GuardedBy("mutex")
    private @Nullable RedisSubscription current;

    /** The subscription of one session. */
    private static final class WakeUpSubscriber {
        private final @Nullable String key;
        private final WakeListener listener;
        private final CompletableFuture<Boolean> open = new CompletableFuture<>();

        WakeUpSubscriber(@Nullable String key, WakeListener listener) {
            this.key = key;
            this.listener = listener;
        }

        /** Handles a message, and returns whether the connection is still usable. */
        private boolean take(PublishedMessage message, RedisSubscription from) {
            // The server of a discarded connection may have been replaced.
            String trusted = from.isBroken() ? null : key;
            switch (message.kind()) {
                case MESSAGE ->
                    call(() -> WakeUpMessage.parse(message.text(), trusted, Digests::sha1)
                            .deliverTo(listener));
                case SUBSCRIBED -> subscribed();
                // The server has unsubscribed this client, because the slot and its channels have moved.
                default -> {
                    return false;
                }
            }
            return true;
        }

        /** A session that was subscribed before may have missed wake-ups in between. */
        private void subscribed() {
            if (!open.complete(true)) {
                call(listener::gap);
            }
        }

        /** Calls a listener. One that throws violates its contract, but must not stop the delivery to others. */
        private static void call(Runnable listener) {
            try {
                listener.run();
            } catch (RuntimeException e) {
                System.getLogger("io.locker.redis.RedisWakeUps").log(Level.WARNING, "A listener failed.", e);
            }
        }

        private @Nullable Throwable failure() {
            return open.handle((opened, failure) -> failure).getNow(null);
        }
    }

    RedisWakeUps(RedisPrimaryFinder finder, RedisKeys keys, Duration timeout, TimeSource time) {
        this.finder = finder;
        this.keys = keys;
        this.timeout = timeout.toNanos();
        this.time = time;
    }

    /** Begins to deliver wake-ups, with the records that the key has signed; returns when none can be missed. */
    void listen(String session, @Nullable String key, WakeListener listener) {
        long deadline = time.nanos() + timeout;
        WakeUpSubscriber subscriber = new WakeUpSubscriber(key, listener);
        RedisSubscription connected;
        mutex.lock();
        try {
            subscribers.put(session, subscriber);
            connected = current;
            if (thread == null) {
                thread = DaemonThreads.start("locker-redis-wakes", this::run);
            }
        } finally {
            mutex.unlock();
        }
        if (connected != null) {
            connected.subscribe(keys.channel(session));
        }
        hurry.release();
        if (!time.await(deadline, subscriber.open) || subscriber.open.isCompletedExceptionally()) {
            subscribers.remove(session, subscriber);
            if (subscriber.failure() instanceof RuntimeException bug && !(bug instanceof BackendUnavailableException)) {
                throw bug;
            }
            throw new BackendUnavailableException(
                    "Could not subscribe to wake-ups from Redis. session=" + session + " detail="
                            + subscriber.failure(),
                    subscriber.failure());
        }
    }

    /** Tells each session that it may have missed wake-ups. */
    void reportGap() {
        subscribers.values().forEach(subscriber -> WakeUpSubscriber.call(subscriber.listener::gap));
    }

    /** Tells each session that the server may have lost writes. */
    void reportDataLoss() {
        subscribers.values().forEach(subscriber -> WakeUpSubscriber.call(subscriber.listener::dataLost));
    }

    /** Stops the delivery to a session. */
    void forget(String session) {
        RedisSubscription connected;
        mutex.lock();
        try {
            connected = subscribers.remove(session) == null ? null : current;
        } finally {
            mutex.unlock();
        }
        if (connected != null) {
            connected.unsubscribe(keys.channel(session));
        }
    }

    /** Closes the connection if its server matches. The thread then subscribes again. */
    void discardIf(Predicate<HostPort> matches) {
        RedisSubscription connected = current();
        if (connected != null && matches.test(connected.server().node())) {
            connected.close();
        }
    }

    private @Nullable RedisSubscription current() {
        mutex.lock();
        try {
            return current;
        } finally {
            mutex.unlock();
        }
    }

    private void run() {
        int failures = 0;
        while (!isOver()) {
            // A session that comes later may have newer credentials than this connection, so it gets another attempt.
            List<WakeUpSubscriber> waiting = List.copyOf(subscribers.values());
            Backoff backoff = RECONNECT;
            try (RedisSubscription hearing =
                    new RedisSubscription(finder.findForSubscription(time.nanos() + timeout))) {
                begin(hearing);
                deliverMessages(hearing);
                failures = 0;
            } catch (BackendUnavailableException e) {
                failures++;
                if (!e.mayPass()) {
                    waiting.forEach(subscriber -> subscriber.open.completeExceptionally(e));
                    backoff = AFTER_REFUSAL;
                }
            } catch (RuntimeException e) {
                failures++;
                backoff = AFTER_REFUSAL;
                waiting.forEach(subscriber -> subscriber.open.completeExceptionally(e));
                System.getLogger("io.locker.redis.RedisWakeUps")
                        .log(Level.WARNING, "The connection for wake-ups failed with an unexpected error.", e);
            }
            end(backoff.delay(failures + 1));
        }
    }

    /** Returns whether the thread must end because no session is left; if so, the caller ends it. */
    private boolean isOver() {
        mutex.lock();
        try {
            boolean over = closed || subscribers.isEmpty();
            if (over) {
                thread = null;
            }
            return over;
        } finally {
            mutex.unlock();
        }
    }

    private void begin(RedisSubscription hearing) {
        mutex.lock();
        try {
            current = hearing;
        } finally {
            mutex.unlock();
        }
        subscribers.keySet().forEach(session -> hearing.subscribe(keys.channel(session)));
    }

    private void end(long pause) {
        mutex.lock();
        try {
            current = null;
        } finally {
            mutex.unlock();
        }
        try {
            hurry.tryAcquire(pause, TimeUnit.NANOSECONDS);
            hurry.drainPermits();
        } catch (InterruptedException e) {
            // No other code has a reference to this thread, so it is never interrupted.
        }
    }

    /** Delivers messages until the connection becomes unusable, or no session is left. */
    private void deliverMessages(RedisSubscription hearing) {
        boolean asked = false;
        while (true) {
            PublishedMessage message = hearing.next(SILENCE_MILLIS);
            if (message != null) {
                asked = false;
                if (!take(message, hearing)) {
                    return;
                }
            } else if (asked || subscribers.isEmpty()) {
                return;
            } else {
                asked = true;
                hearing.subscribe(keys.channel(NOBODY));
            }
        }
    }

    /** Handles a message, and returns whether the connection is still usable. */
    private boolean take(PublishedMessage message, RedisSubscription from) {
        return switch (message.kind()) {
            case REFUSED ->
                throw RedisErrors.refused(
                        new RedisErrorReplyException(message.text()),
                        from.server().node());
            case ENDED -> false;
            default -> {
                WakeUpSubscriber subscriber = subscribers.get(
                        message.channel().substring(keys.channels().length()));
                yield subscriber == null || subscriber.take(message, from);
            }
        };
    }

    /** Ends the thread and the connection. */
    @Override
    public void close() {
        closed = true;
        hurry.release();
        RedisSubscription connected = current();
        if (connected != null) {
            connected.close();
        }
    }
}
