package io.locker.mongodb;

import com.mongodb.connection.ServerDescription;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.spi.TimeSource;
import io.locker.versioned.AbstractVersionedStore;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner.Kind;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * Items as the documents of one collection. A single write is a {@code findAndModify}, and each version is random. The
 * server adds its time to each document that it returns.
 *
 * <p>MongoDB's manual promises {@code linearizable} only for a single document, since a range is not read from one
 * snapshot. A list needs no snapshot, only each earlier write and none that can be undone. The server's
 * {@code waitForLinearizableReadConcern} ensures that whatever the filter is: after the read, it confirms that it is
 * still the primary, and waits until a majority has a new entry of its oplog. A list follows the index of {@code _id},
 * in which no document moves. {@code MongoReplicaSetTest} checks that a primary without a majority answers no list.
 *
 * <p>Each lock and each session is a document, and up to two further documents stay for ever. Locker neither changes
 * nor deletes a document that it did not write.
 *
 * <table>
 * <caption>The fields of a document</caption>
 * <tr><th>Field <th>Content
 * <tr><td>{@code _id}, {@code value} <td>the key and its value
 * <tr><td>{@code version} <td>a random UUID, which each write replaces
 * <tr><td>{@code subscribers} <td>the sessions of the waiters that the last write notifies
 * <tr><td>{@code read} <td>a random UUID that some reads write. Reads of a missing lock write it in the document with
 *     the {@code _id} {@code ~}
 * </table>
 *
 * <p>Only the read concern {@code linearizable} rules out an answer from a former primary that has not yet noticed the
 * failover. But a standalone server lacks that read concern. On some replica sets and shards, it also waits for the
 * journal's periodic flush, which is slow. In these cases, this class reads a document by sending a write that returns
 * it. Refusing a standalone server would be simpler, but most development machines run one.
 */
final class MongoStore extends AbstractVersionedStore implements BulkWriteStore {
    static final String ID = "_id";
    static final String VALUE = "value";
    static final String VERSION = "version";
    static final String SUBSCRIBERS = "subscribers";

    /** The key of the revision floor, which exists once a client has opened the store. */
    static final String FLOOR = "f";

    private static final String NOW = "now";
    private static final Map<String, Object> ITEM = Map.of(VALUE, 1, VERSION, 1, NOW, "$$NOW");
    private static final Map<String, Object> VERSION_ONLY = Map.of(VERSION, 1, NOW, "$$NOW");
    private static final String LINEARIZABLE = "linearizable";
    private static final int MAX_VALUE_BYTES = 1 << 20;

    /** The id of the document that a read marks if its key is absent. It sorts after every key. */
    private static final String STAND_IN = "~";

    private static final Pattern OWN_VERSION = Pattern.compile("^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$");

    /** The server cuts a response short at 16 MiB. One with fewer characters, of up to three bytes each, is whole. */
    private static final int WHOLE_RESPONSE_CHARACTERS = 4 << 20;

    private final MongoConnection connection;
    private final MongoWriter writer;
    private final String collection;
    private final ServerClock clock;
    private final Optional<MongoChangeFeed> feed;
    private final boolean mayWrite;

    private MongoStore(MongoConnection connection, OpenRequest request, boolean exists, boolean mayWrite) {
        super(connection.runner());
        TimeSource time = request.time();
        this.connection = connection;
        this.mayWrite = mayWrite;
        collection = connection.namespace().getCollectionName();
        clock = new ServerClock(time, Duration.ofMillis(1));
        BsonDocument response = exists ? refuseIfForeign() : connection.runner().read(this::hello);
        // A member names its replica set, or says that it has yet to join one; a router sends a message. Both add
        // their logical time to the result of a query.
        boolean replicated =
                Stream.of("setName", "isreplicaset", "msg", "operationTime").anyMatch(response::containsKey);
        writer = new MongoWriter(connection, replicated);
        feed = replicated
                ? Optional.of(new MongoChangeFeed(connection, this::item, request.requestTimeout(), time))
                : Optional.empty();
    }

    /** Connects, and checks the collection. It creates nothing; the first write creates a missing collection. */
    static MongoStore open(MongoConnection connection, OpenRequest request, boolean mustExist) {
        try {
            boolean exists = checkCollection(connection);
            if (!exists && mustExist) {
                throw VersionedBackend.notSetUp("collection=" + connection.namespace());
            }
            return new MongoStore(connection, request, exists, !mustExist);
        } catch (RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    /** Returns whether the collection exists, and refuses one that would merge or reorder keys. */
    static boolean checkCollection(MongoConnection connection) {
        Document command = new Document("listIndexes", connection.namespace().getCollectionName());
        BsonArray indexes;
        try {
            indexes = firstBatch(connection.runner().read(attempt -> connection.send(command, attempt)));
        } catch (BackendUnavailableException e) {
            if (MongoErrors.code(e) == MongoErrors.NAMESPACE_NOT_FOUND) {
                return false;
            }
            throw e;
        }
        for (BsonValue each : indexes) {
            BsonDocument index = each.asDocument();
            // The index of the keys has the collation of the collection.
            if (index.getString("name").getValue().equals("_id_")
                    && index.get("collation") instanceof BsonDocument collation
                    && !collation.getString("locale").getValue().equals("simple")) {
                throw BackendUnavailableException.lasting(
                        "The collection has a collation, which can merge or reorder keys; use a collection without"
                                + " one. collection=" + connection.namespace() + " locale="
                                + collation.getString("locale").getValue(),
                        null);
            }
        }
        return true;
    }

    /**
     * Refuses a collection that has other documents, unless a client has opened it before: a stray document must not
     * stop a working installation. Reads the clock, and returns the last response.
     */
    private BsonDocument refuseIfForeign() {
        Document own = new Document(VERSION, OWN_VERSION).append(SUBSCRIBERS, Map.of("$type", "array"));
        BsonDocument floor = findAny(new Document(own).append(ID, FLOOR));
        if (!firstBatch(floor).isEmpty()) {
            return floor;
        }
        Document foreign = new Document("$nor", List.of(own, new Document(ID, STAND_IN)));
        if (!firstBatch(findAny(foreign)).isEmpty()) {
            throw foreignDocument();
        }
        return connection.runner().read(this::hello);
    }

    private BsonDocument findAny(Document filter) {
        return connection.runner().read(attempt -> query(filter, VERSION_ONLY, 1, "local", attempt));
    }

    @Override
    protected Optional<Item> get(String key, Attempt attempt) {
        if (writer.isStandalone()) {
            return readAndAwaitJournal(key, attempt).map(this::item);
        }
        if (mayWrite && majorityNeedsPrimary()) {
            try {
                return readAndMark(key, attempt);
            } catch (BackendUnavailableException e) {
                // Another client may have created the stand-in at the same time.
                if (MongoErrors.code(e) != MongoErrors.DUPLICATE_KEY) {
                    throw e;
                }
            }
        }
        Optional<Item> marked =
                mayWrite && connection.isBehindRouter() ? markIfPresent(key, attempt) : Optional.empty();
        return marked.or(() -> find(key, 1, LINEARIZABLE, attempt).stream().findFirst());
    }

    /**
     * Reads with a write, because a router does not show whether a shard's majority needs its primary. An empty result
     * proves nothing, and the stand-in cannot help, since it may be on another shard.
     */
    private Optional<Item> markIfPresent(String key, Attempt attempt) {
        Document command = findAndModify(new Document(ID, key).append(VERSION, OWN_VERSION), ITEM)
                .append(
                        "update",
                        Map.of("$set", Map.of("read", UUID.randomUUID().toString())));
        try {
            return modify(command, attempt).map(this::item);
        } catch (LockException e) {
            // A server that refuses writes, as during a migration, still serves the slower read.
            if (MongoErrors.code(e) == 0) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Returns whether the secondaries alone are no majority. A linearizable read then waits until the primary flushes
     * its journal of its own accord. A wrong answer costs only time.
     */
    private boolean majorityNeedsPrimary() {
        List<ServerDescription> servers = connection.servers();
        return servers.stream().anyMatch(ServerDescription::isReplicaSetMember)
                && servers.stream().filter(ServerDescription::isSecondary).count() <= servers.size() / 2;
    }

    /**
     * Reads with a write, which flushes the journal at once. It marks the key's document, or else the stand-in, because
     * even a deposed primary confirms an update that changes nothing. The mark leaves the version alone.
     */
    private Optional<Item> readAndMark(String key, Attempt attempt) {
        String random = UUID.randomUUID().toString();
        Document query = new Document(ID, Map.of("$in", List.of(key, STAND_IN))).append(VERSION, OWN_VERSION);
        Document command = findAndModify(query, ITEM)
                .append("sort", Map.of(ID, 1))
                .append("hint", Map.of(ID, 1))
                .append(
                        "update",
                        onInsert(Map.of(ID, STAND_IN, VERSION, random)).append("$set", Map.of("read", random)))
                .append("upsert", true);
        return modify(command, attempt)
                .filter(found -> text(found, ID).equals(key))
                .map(this::item);
    }

    /**
     * A standalone server has no linearizable reads, and shows writes that a crash would undo. An update that changes
     * nothing waits until the journal has all of them.
     */
    private Optional<BsonDocument> readAndAwaitJournal(String key, Attempt attempt) {
        Document read = findAndModify(new Document(ID, key), ITEM).append("update", onInsert(Map.of(VALUE, "")));
        return modify(read, attempt);
    }

    @Override
    protected Optional<String> put(Put put, Attempt attempt) {
        String version = UUID.randomUUID().toString();
        // A replacement, unlike an update, always shows its subscribers to the change stream.
        Map<String, Object> fields = Map.of(VALUE, put.value(), VERSION, version, SUBSCRIBERS, put.subscribers());
        Document command = put.expectedVersion() == null
                ? findAndModify(new Document(ID, put.key()), VERSION_ONLY)
                        .append("update", onInsert(fields))
                        .append("upsert", true)
                : findAndModify(having(put.key(), put.expectedVersion()), VERSION_ONLY)
                        .append("update", fields);
        try {
            return modify(command.append("new", true), attempt)
                    .map(this::ownVersion)
                    .filter(version::equals);
        } catch (BackendUnavailableException e) {
            if (MongoErrors.code(e) == MongoErrors.DUPLICATE_KEY) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    protected boolean delete(String key, String expectedVersion, Attempt attempt) {
        Document command = findAndModify(having(key, expectedVersion), VERSION_ONLY);
        return modify(command.append("remove", true), attempt).isPresent();
    }

    @Override
    public boolean acceptsBulkWrites() {
        return writer.hasOnePrimary();
    }

    @Override
    public boolean acceptsUnflushedWrites() {
        return writer.hasElectedPrimary();
    }

    @Override
    public List<Result> writeAll(List<Write> writes, Duration timeout) {
        return connection.runner().run(Kind.WRITE, timeout, attempt -> writer.writeAll(writes, attempt));
    }

    @Override
    public boolean abort(List<Write> writes, Duration timeout) {
        return connection.abort(writes, timeout);
    }

    @Override
    public void deleteAll(Map<String, String> versions, Duration timeout) {
        connection.runner().run(Kind.WRITE, timeout, attempt -> {
            writer.deleteAll(versions, attempt);
            return true;
        });
    }

    @Override
    protected List<Item> list(String prefix, String after, int limit, Attempt attempt) {
        boolean standalone = writer.isStandalone();
        List<Item> page = new ArrayList<>();
        String last = after;
        while (true) {
            Map<String, String> range = Map.of("$gte", prefix, "$gt", last, "$lt", prefix + "~");
            List<Item> found = find(range, limit - page.size(), standalone ? "local" : LINEARIZABLE, attempt);
            page.addAll(found);
            if (page.size() == limit
                    || found.stream().mapToInt(MongoStore::size).sum() < WHOLE_RESPONSE_CHARACTERS) {
                break;
            }
            last = page.getLast().key();
        }
        if (standalone) {
            readAndAwaitJournal(prefix, attempt);
        }
        return page;
    }

    @Override
    public int minBatch() {
        return 2;
    }

    /** A large response may have been cut short, and then shows no key to be absent. */
    @Override
    protected Map<String, Optional<Item>> getAll(Set<String> keys, Attempt attempt) {
        boolean standalone = writer.isStandalone();
        List<Item> found = find(Map.of("$in", keys), keys.size(), standalone ? "local" : LINEARIZABLE, attempt);
        if (standalone) {
            readAndAwaitJournal(FLOOR, attempt);
        }
        Map<String, Optional<Item>> items = new HashMap<>();
        if (found.stream().mapToInt(MongoStore::size).sum() < WHOLE_RESPONSE_CHARACTERS) {
            keys.forEach(key -> items.put(key, Optional.empty()));
        }
        found.forEach(item -> items.put(item.key(), Optional.of(item)));
        return items;
    }

    /** Returns an item's characters, with an allowance for its version and the names of its fields. */
    private static int size(Item item) {
        return item.key().length() + item.value().length() + 64;
    }

    private List<Item> find(Object keys, int limit, String readConcern, Attempt attempt) {
        return firstBatch(query(new Document(ID, keys), ITEM, limit, readConcern, attempt)).stream()
                .map(BsonValue::asDocument)
                .map(this::item)
                .toList();
    }

    private BsonDocument query(
            Document filter, Map<String, Object> fields, int limit, String readConcern, Attempt attempt) {
        Document command = new Document("find", collection)
                .append("filter", filter)
                .append("projection", fields)
                .append("sort", Map.of(ID, 1))
                .append("limit", limit)
                .append("batchSize", limit)
                .append("singleBatch", true)
                .append("readConcern", Map.of("level", readConcern));
        long sentAt = clock.nanos();
        BsonDocument response = connection.send(command, attempt);
        firstBatch(response).stream()
                .findFirst()
                .ifPresent(first -> observe(first.asDocument().get(NOW), sentAt));
        return response;
    }

    private Document findAndModify(Document query, Map<String, Object> fields) {
        return new Document("findAndModify", collection).append("query", query).append("fields", fields);
    }

    /** Runs a {@code findAndModify}, and returns its document; empty if none matched. */
    private Optional<BsonDocument> modify(Document command, Attempt attempt) {
        long sentAt = clock.nanos();
        if (writer.send(command, attempt).get("value") instanceof BsonDocument document) {
            observe(document.get(NOW), sentAt);
            return Optional.of(document);
        }
        return Optional.empty();
    }

    private static Document having(String key, String version) {
        return new Document(ID, key).append(VERSION, version);
    }

    private static Document onInsert(Map<String, Object> fields) {
        return new Document("$setOnInsert", fields);
    }

    private static BsonArray firstBatch(BsonDocument response) {
        return response.getDocument("cursor").getArray("firstBatch");
    }

    private Item item(BsonDocument document) {
        return new Item(text(document, ID), text(document, VALUE), text(document, VERSION));
    }

    private String text(BsonDocument document, String field) {
        if (!document.isString(field)) {
            throw foreignDocument();
        }
        return document.getString(field).getValue();
    }

    private String ownVersion(BsonDocument document) {
        String version = text(document, VERSION);
        if (!OWN_VERSION.matcher(version).matches()) {
            throw foreignDocument();
        }
        return version;
    }

    private BackendUnavailableException foreignDocument() {
        return BackendUnavailableException.lasting(
                "The collection has a document that Locker did not write; give Locker a collection of its own."
                        + " collection=" + connection.namespace(),
                null);
    }

    private void observe(@Nullable BsonValue time, long sentAt) {
        if (time != null && time.isDateTime()) {
            clock.observe(Instant.ofEpochMilli(time.asDateTime().getValue()), sentAt);
        }
    }

    @Override
    protected void readClock(Attempt attempt) {
        hello(attempt);
    }

    private BsonDocument hello(Attempt attempt) {
        long sentAt = clock.nanos();
        BsonDocument hello = connection.send("admin", new Document("hello", 1), attempt);
        observe(hello.get("localTime"), sentAt);
        return hello;
    }

    @Override
    public Optional<ServerClock> clock() {
        return Optional.of(clock);
    }

    @Override
    public int maxValueBytes() {
        return MAX_VALUE_BYTES;
    }

    @Override
    public boolean guaranteesFreshReads() {
        return true;
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public Optional<ChangeFeed> changeFeed() {
        return feed.map(ChangeFeed.class::cast);
    }

    @Override
    public void suspend() {
        connection.suspend();
    }

    @Override
    protected void closeConnections() {
        feed.ifPresent(MongoChangeFeed::close);
        connection.close();
    }

    @Override
    public String toString() {
        return "MongoDB collection " + connection.namespace();
    }
}
