package io.locker.mongodb;

import com.mongodb.connection.ServerDescription;
import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.versioned.Attempt;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * Sends the commands that write, and returns a response only once a majority has journaled them. Only
 * {@linkplain Write#unflushed unflushed} writes wait for nothing. This class is thread-safe.
 *
 * <p>For {@code w: "majority"}, a standalone server only starts a flush of its journal, and responds at once
 * ({@code write_concern.cpp}). So the writer uses {@code w: 1} and {@code j: true} there. If the response comes from a
 * replica set after all, the outcome is unknown. {@code MongoDocumentGuard} sees no responses, and so follows each
 * change with such a write that matches nothing.
 *
 * <p>On a replica set, the release of a lock that nobody awaits is written with {@code w: 1}. It does not wait for a
 * majority, so a failover can undo it, as a crash can on PostgreSQL. That is safe, because reads and grants do wait for
 * a majority: no client acts on a release that can still be undone.
 */
final class MongoWriter {
    private static final BsonDocument DURABLY = BsonDocument.parse("{w: 'majority', j: true}");
    private static final BsonDocument DURABLY_ALONE = BsonDocument.parse("{w: 1, j: true}");
    private static final BsonDocument UNFLUSHED = BsonDocument.parse("{w: 1, j: false}");

    private final MongoConnection connection;
    private final boolean wasReplicated;

    /** Creates a writer. {@code wasReplicated} is false if the server was standalone when the client opened it. */
    MongoWriter(MongoConnection connection, boolean wasReplicated) {
        this.connection = connection;
        this.wasReplicated = wasReplicated;
    }

    /** An operator can turn a standalone server into a replica set while the client runs. */
    boolean isStandalone() {
        return !wasReplicated && connection.servers().stream().noneMatch(ServerDescription::isReplicaSetMember);
    }

    /**
     * Returns whether one server is known to run all statements of a command. Behind a router, the floor may be on
     * another shard than a lock, and a deposed primary of that shard could confirm an old floor.
     */
    boolean hasOnePrimary() {
        for (ServerDescription server : connection.servers()) {
            if (server.isReplicaSetMember() || server.isStandAlone()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the primary names its election, unlike a standalone server, a router and most imitations. */
    boolean hasElectedPrimary() {
        return connection.servers().stream().anyMatch(server -> server.isPrimary() && server.getElectionId() != null);
    }

    /** Sends a command with the write concern, and returns its response. */
    BsonDocument send(Document command, Attempt attempt) {
        return sendDurably(command, durable -> connection.send(durable, attempt));
    }

    private BsonDocument sendDurably(Document command, Function<Document, BsonDocument> sender) {
        boolean standalone = isStandalone();
        BsonDocument response = sender.apply(command.append("writeConcern", standalone ? DURABLY_ALONE : DURABLY));
        if (standalone && response.containsKey("operationTime")) {
            throw new OutcomeUnknownException(
                    "The MongoDB server has joined a replica set, and confirmed a request without a majority."
                            + " collection=" + connection.namespace(),
                    null);
        }
        if (response.get("writeConcernError") instanceof BsonDocument error) {
            throw new OutcomeUnknownException(
                    "A majority of MongoDB's members did not confirm a request. collection=" + connection.namespace()
                            + " detail=" + error.toJson(),
                    null);
        }
        return response;
    }

    /**
     * Sends writes in one command. A primary can step down between two statements, so that error proves only that the
     * last one changed nothing. That is enough for a single write, whose other statements change no lock.
     */
    List<Result> writeAll(List<Write> writes, Attempt attempt) {
        MongoBatch batch = new MongoBatch(writes);
        Document command =
                command("update").append("updates", batch.statements()).append("ordered", batch.isOrdered());
        Function<Document, BsonDocument> sender = writes.size() == 1
                ? whole -> connection.send(whole, attempt)
                : whole -> connection.sendAbortable(writes, whole, attempt);
        try {
            BsonDocument response = writes.stream().anyMatch(Write::flush)
                    ? sendDurably(command, sender)
                    : sender.apply(command.append("writeConcern", UNFLUSHED));
            return batch.results(response, error -> connection.errors().translate(error, attempt));
        } catch (BackendUnavailableException e) {
            if (writes.size() > 1 && attempt.isSent() && MongoErrors.code(e) != 0 && e.mayPass()) {
                throw new OutcomeUnknownException(
                        "MongoDB did not complete a batch of writes. collection=" + connection.namespace(), e);
            }
            throw e;
        }
    }

    /** Deletes each key that has its version, in one command. */
    void deleteAll(Map<String, String> versions, Attempt attempt) {
        BsonArray statements = new BsonArray(List.of(MongoStatements.deleteIfUnchanged(versions)));
        if (send(command("delete").append("deletes", statements), attempt).get("writeErrors")
                instanceof BsonArray errors) {
            throw connection.errors().translate(errors.getFirst().asDocument(), attempt);
        }
    }

    private Document command(String name) {
        return new Document(name, connection.namespace().getCollectionName());
    }
}
