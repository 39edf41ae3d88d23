package io.locker.mongodb;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.mongodb.ReadConcern;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.connection.ServerDescription;
import com.mongodb.connection.ServerType;
import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.ChangeFeed;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * Notifies all subscribers of a client from one change stream, which the server filters by their names. An event has
 * the document as it was written, and the server sends it only once a majority has committed the write.
 *
 * <p>A new subscriber needs a new stream. The driver cannot abort a request for events, so the old stream ends when its
 * request returns, and the new one runs beside it until then.
 *
 * <p>A write replaces the whole document, because the event of an update omits a list of subscribers that has not
 * changed. A client has one change stream for all its sessions: each stream holds a connection, and makes the server
 * scan the oplog.
 *
 * <p>A router holds each event back until all shards have passed its time, which takes a quiet one many seconds. Such a
 * feed reports only keys, because a holder whose grant came as a value would wait for the next event.
 */
final class MongoChangeFeed implements ChangeFeed, AutoCloseable {
    /** The maximum number of open streams: the current one, and one that is ending. */
    static final int STREAMS = 2;

    /** How long the server holds a request for events if there are none. */
    private static final Duration AWAIT = Duration.ofSeconds(5);

    private static final long MIN_PAUSE = MILLISECONDS.toNanos(100);
    private static final long MAX_PAUSE = MILLISECONDS.toNanos(4_000);
    private static final long PRIMARY_CHECK_INTERVAL = MILLISECONDS.toNanos(500);
    private static final String SUBSCRIBERS = "fullDocument." + MongoStore.SUBSCRIBERS;

    private final MongoConnection connection;
    private final Function<BsonDocument, Item> items;
    private final Duration timeout;
    private final TimeSource time;
    private final boolean behindRouter;
    private final Map<String, Listener> listeners = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Completes when the stream for the current subscribers must end. */
    @GuardedBy("this")
    private CompletableFuture<Void> obsolete = new CompletableFuture<>();

    @GuardedBy("this")
    private boolean needsReader;

    @GuardedBy("this")
    private int readers;

    MongoChangeFeed(MongoConnection connection, Function<BsonDocument, Item> items, Duration timeout, TimeSource time) {
        this.connection = connection;
        this.items = items;
        this.timeout = timeout;
        this.time = time;
        behindRouter = connection.isBehindRouter();
    }

    @Override
    public boolean isLate() {
        return behindRouter;
    }

    @Override
    public synchronized Subscription subscribe(String subscriber, Listener listener) {
        listeners.put(subscriber, listener);
        replaceStream();
        return () -> unsubscribe(subscriber, listener);
    }

    private synchronized void unsubscribe(String subscriber, Listener listener) {
        if (listeners.remove(subscriber, listener) && listeners.isEmpty()) {
            replaceStream();
        }
    }

    @Override
    public synchronized void close() {
        listeners.clear();
        replaceStream();
    }

    private synchronized void replaceStream() {
        obsolete.complete(null);
        obsolete = new CompletableFuture<>();
        needsReader = true;
        startReader();
    }

    private synchronized void startReader() {
        if (needsReader && readers < STREAMS && !listeners.isEmpty()) {
            Set<String> subscribers = Set.copyOf(listeners.keySet());
            CompletableFuture<Void> end = obsolete;
            followPrimary(primary(), end);
            DaemonThreads.start("locker-mongodb-feed", () -> {
                try {
                    readUntil(end, subscribers);
                } finally {
                    readerEnded();
                }
            });
            needsReader = false;
            readers++;
        }
    }

    /**
     * Replaces the stream once another member is the primary. A cursor survives a step-down without an error, so the
     * driver would stay on a secondary, however far that lags. An application's client accepts no further listener, so
     * a timer looks at what the driver knows.
     */
    private void followPrimary(Optional<ServerAddress> atStart, CompletableFuture<Void> end) {
        time.at(time.nanos() + PRIMARY_CHECK_INTERVAL, () -> {
            if (end.isDone()) {
                return;
            }
            Optional<ServerAddress> now = primary();
            if (now.isEmpty() || now.equals(atStart)) {
                followPrimary(atStart, end);
            } else {
                replaceStream();
            }
        });
    }

    private Optional<ServerAddress> primary() {
        return connection.servers().stream()
                .filter(server -> server.getType() == ServerType.REPLICA_SET_PRIMARY)
                .map(ServerDescription::getAddress)
                .findAny();
    }

    private synchronized void readerEnded() {
        readers--;
        startReader();
    }

    private void readUntil(CompletableFuture<Void> end, Set<String> subscribers) {
        long pause = 0;
        while (!time.await(time.nanos() + pause, end)) {
            long begin = time.nanos();
            try {
                connection.database(AWAIT.plus(timeout)).ifPresent(database -> read(database, subscribers, end));
            } catch (RuntimeException e) {
                warnOfRefusal(connection.errors().translate(e));
            }
            pause = pause == 0 || time.nanos() - begin > AWAIT.toNanos() ? MIN_PAUSE : Math.min(MAX_PAUSE, 2 * pause);
        }
    }

    /** Returns when the stream is obsolete, or the server has ended it because the collection was dropped. */
    private void read(MongoDatabase database, Set<String> subscribers, CompletableFuture<Void> end) {
        try (MongoCursor<BsonDocument> events = database.getCollection(
                        connection.namespace().getCollectionName())
                .withReadConcern(ReadConcern.MAJORITY)
                .watch(List.of(
                        Aggregates.match(Filters.in(SUBSCRIBERS, subscribers)),
                        Aggregates.project(Projections.include("fullDocument"))))
                .maxAwaitTime(AWAIT.toMillis(), MILLISECONDS)
                .withDocumentClass(BsonDocument.class)
                .cursor()) {
            warned.set(false);
            listeners.values().forEach(Listener::gap);
            while (!end.isDone() && events.getServerCursor() != null) {
                BsonDocument event = events.tryNext();
                if (event != null && event.containsKey("fullDocument")) {
                    deliver(event.getDocument("fullDocument"));
                }
            }
        }
    }

    private void deliver(BsonDocument document) {
        Item item = items.apply(document);
        for (BsonValue subscriber : document.getArray(MongoStore.SUBSCRIBERS)) {
            Listener listener = listeners.get(subscriber.asString().getValue());
            if (listener != null && behindRouter) {
                listener.changed(item.key());
            } else if (listener != null) {
                listener.written(item);
            }
        }
    }

    private void warnOfRefusal(LockException failure) {
        if (MongoErrors.isRefusal(failure) && warned.compareAndSet(false, true)) {
            System.getLogger(MongoChangeFeed.class.getName())
                    .log(
                            Level.WARNING,
                            "The client has no change stream, so its waiters poll. " + failure.getMessage());
        }
    }
}
