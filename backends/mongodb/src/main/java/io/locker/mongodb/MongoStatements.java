package io.locker.mongodb;

import static io.locker.mongodb.MongoStore.FLOOR;
import static io.locker.mongodb.MongoStore.ID;
import static io.locker.mongodb.MongoStore.SUBSCRIBERS;
import static io.locker.mongodb.MongoStore.VALUE;
import static io.locker.mongodb.MongoStore.VERSION;

import io.locker.spi.VersionedStore.Put;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;

/**
 * The statements of bulk writes. For an {@code update}, the server reports the positions of insertions and of errors,
 * but only the sum of the matches. So a statement whose result matters is made to fail: it tries to change an id.
 */
final class MongoStatements {
    /** The code of the error with which such a statement fails. */
    static final int IMMUTABLE_FIELD = 66;

    private static final BsonDocument OTHER_ID = new BsonDocument(ID, new BsonString(""));

    /** The number in the floor's value {@code locker 1 NONCE FLOOR 0}; the greatest number for any other value. */
    private static final BsonDocument STORED_FLOOR = BsonDocument.parse("""
            {$cond: [
              {$eq: [{$indexOfBytes: ["$value", "locker 1 "]}, 0]},
              {$convert: {input: {$arrayElemAt: [{$split: ["$value", " "]}, 3]}, to: "long",
                onError: %1$s, onNull: %1$s}},
              %1$s]}""".formatted(Long.MAX_VALUE));

    private MongoStatements() {}

    /** Inserts a value, or matches the key's document and leaves it alone. */
    static BsonDocument insertIfAbsent(String key, String value, String version) {
        return upsert(having(key), new BsonDocument("$setOnInsert", fields(value, version, Set.of())));
    }

    /** Matches nothing if the floor is absent or below the revision, and otherwise fails. */
    static BsonDocument requireFloorBelow(long revision) {
        BsonDocument reached = new BsonDocument("$gte", new BsonArray(List.of(STORED_FLOOR, new BsonInt64(revision))));
        return update(having(FLOOR).append("$expr", reached), new BsonDocument("$set", OTHER_ID));
    }

    /** Replaces the key's document if it has the expected version, and otherwise matches nothing. */
    static BsonDocument replaceIfUnchanged(Put put, String expectedVersion, String version) {
        return update(having(put.key(), expectedVersion), fields(put.value(), version, put.subscribers()));
    }

    /** Writes a value if the key has the expected version. Otherwise the insertion fails, since it has two ids. */
    static BsonDocument replaceOrFail(Put put, String version) {
        return upsert(
                having(put.key(), Objects.requireNonNull(put.expectedVersion())),
                new BsonDocument("$set", fields(put.value(), version, Set.of())).append("$setOnInsert", OTHER_ID));
    }

    /** Deletes each key that has its version. Versions are random, so no key has the version of another. */
    static BsonDocument deleteIfUnchanged(Map<String, String> versions) {
        BsonDocument filter = new BsonDocument(ID, new BsonDocument("$in", strings(versions.keySet())))
                .append(VERSION, new BsonDocument("$in", strings(versions.values())));
        return new BsonDocument("q", filter).append("limit", new BsonInt32(0));
    }

    private static BsonDocument update(BsonDocument filter, BsonDocument change) {
        return new BsonDocument("q", filter).append("u", change);
    }

    private static BsonDocument upsert(BsonDocument filter, BsonDocument change) {
        return update(filter, change).append("upsert", BsonBoolean.TRUE);
    }

    private static BsonDocument having(String key) {
        return new BsonDocument(ID, new BsonString(key));
    }

    private static BsonDocument having(String key, String version) {
        return having(key).append(VERSION, new BsonString(version));
    }

    private static BsonDocument fields(String value, String version, Set<String> subscribers) {
        return new BsonDocument(VALUE, new BsonString(value))
                .append(VERSION, new BsonString(version))
                .append(SUBSCRIBERS, strings(subscribers));
    }

    private static BsonArray strings(Collection<String> texts) {
        BsonArray array = new BsonArray(texts.size());
        texts.forEach(text -> array.add(new BsonString(text)));
        return array;
    }
}
