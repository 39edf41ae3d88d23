package io.locker.mongodb;

import io.locker.api.LockException;
import io.locker.internal.hosts.ConnectionLimit;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.List;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonValue;
import org.bson.Document;

/** Checks the limits of the server, and the options and indexes of an existing collection. */
final class MongoCapacity {
    private final MongoConnection connection;
    private final Checkup checkup;

    MongoCapacity(MongoConnection connection, Checkup checkup) {
        this.connection = connection;
        this.checkup = checkup;
    }

    void examine(BsonDocument hello) {
        checkup.notExamined(Question.SPACE, "The quotas of a hosted service were not examined.");
        examineDisk(hello, examineConnections());
        examineOptions(examineIndexes());
    }

    /** Returns the fields that describe the connections; empty if they are unknown. */
    private String examineConnections() {
        try {
            BsonDocument counts = connection.readAdmin("serverStatus").getDocument("connections", new BsonDocument());
            long used = number(counts, "current");
            if (used > 0) {
                ConnectionLimit limit =
                        new ConnectionLimit("maxIncomingConnections", used, used + number(counts, "available"));
                limit.examine(checkup);
                return limit.fields();
            }
        } catch (LockException e) {
            // Most users of an application may not ask.
        }
        checkup.notExamined(Question.SPACE, "The connections in use were not examined. privilege=serverStatus");
        return "";
    }

    private void examineDisk(BsonDocument hello, String connections) {
        if (hello.containsKey("msg")) {
            checkup.leaveOpen(Question.SPACE, "A router adds up the disks of its shards.");
            return;
        }
        try {
            BsonDocument stats = read(new Document("dbStats", 1));
            long size = number(stats, "fsTotalSize");
            checkup.disk("server=primary" + connections, size - number(stats, "fsUsedSize"), size);
        } catch (LockException e) {
            checkup.leaveOpen(Question.SPACE, "The server did not report its disk space. privilege=dbStats");
        }
    }

    /** Returns the names of the TTL indexes. */
    private List<String> examineIndexes() {
        List<BsonDocument> indexes = list(new Document("listIndexes", name()));
        List<String> unique = indexes.stream()
                .filter(index -> isSet(index, "unique"))
                .map(index -> index.getString("name").getValue())
                .filter(index -> !index.equals("_id_"))
                .toList();
        if (!unique.isEmpty()) {
            checkup.about(Question.LOCK_NOW)
                    .finding(
                            Check.CAPACITY,
                            "The collection has a unique index, which can refuse Locker's documents. indexes=" + unique,
                            Guarantee.PROGRESS,
                            "Drop the index, or give Locker a collection of its own.");
        }
        return indexes.stream()
                .filter(index -> index.containsKey("expireAfterSeconds"))
                .map(index -> index.getString("name").getValue())
                .toList();
    }

    private void examineOptions(List<String> ttlIndexes) {
        List<BsonDocument> found;
        try {
            found = list(new Document("listCollections", 1).append("filter", new Document("name", name())));
        } catch (LockException e) {
            String reason = "The server did not report whether the collection is capped or has a validator."
                    + " privilege=listCollections";
            checkup.leaveOpen(Question.DELETION, reason);
            checkup.notExamined(Question.SPACE, reason);
            return;
        }
        BsonDocument options =
                found.isEmpty() ? new BsonDocument() : found.getFirst().getDocument("options", new BsonDocument());
        examineCap(options, ttlIndexes);
        if (!options.getDocument("validator", new BsonDocument()).isEmpty()) {
            checkup.notChecked(
                    Check.CAPACITY,
                    "The collection has a validator, which may refuse some of Locker's documents; remove it.");
        }
    }

    private void examineCap(BsonDocument options, List<String> ttlIndexes) {
        Checkup deletion = checkup.about(Question.DELETION);
        if (isSet(options, "capped")) {
            deletion.finding(
                    Check.CAPACITY,
                    "The collection is capped, so MongoDB discards the oldest locks, even if they are held.",
                    Guarantee.LINEARIZABLE,
                    "Stop all clients, and use a collection that is not capped.");
            checkup.leaveOpen(Question.SPACE, "The collection is capped. sizeBytes=" + number(options, "size"));
        } else if (ttlIndexes.isEmpty()) {
            deletion.sound(Check.CAPACITY, "The collection is not capped, and has no TTL index.");
        } else {
            deletion.sound(
                    Check.CAPACITY,
                    "The collection is not capped, and Locker's documents have no date on which a TTL index could act."
                            + " ttlIndexes=" + ttlIndexes);
        }
    }

    private String name() {
        return connection.namespace().getCollectionName();
    }

    private List<BsonDocument> list(Document command) {
        return read(command).getDocument("cursor").getArray("firstBatch").stream()
                .map(BsonValue::asDocument)
                .toList();
    }

    private BsonDocument read(Document command) {
        return connection.runner().read(attempt -> connection.send(command, attempt));
    }

    /** The server keeps a flag as it was given, which may be as a number. */
    private static boolean isSet(BsonDocument document, String flag) {
        BsonValue value = document.get(flag, BsonBoolean.FALSE);
        return value.isNumber() ? value.asNumber().intValue() != 0 : BsonBoolean.TRUE.equals(value);
    }

    private static long number(BsonDocument document, String field) {
        return document.getNumber(field, new BsonInt32(0)).longValue();
    }
}
