package io.locker.mongodb.guard;

import com.mongodb.ExplainVerbosity;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReturnDocument;
import com.mongodb.client.model.Updates;
import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/**
 * A guard that changes a document only if no later holder of the lock has presented its fencing token for it. The lock
 * may be on any backend, and the server needs no transactions.
 *
 * <p>The guard keeps the greatest token in the document's field {@value #FIELD}, so each document must always be
 * protected by the same lock. Replacing or deleting a document removes its token; {@link MongoTransactionGuard}
 * protects such changes too.
 *
 * <p>This class is thread-safe. Its methods block within the timeouts of the collection, and until a majority has
 * journaled the change, whatever the collection's write concern is.
 *
 * <p>Create one {@code MongoDocumentGuard} for each collection and reuse it, because a guard's first call takes an
 * extra request. On a standalone server, each successful {@code read} or {@code update} also takes a second request,
 * which waits for the journal.
 *
 * @param <T> the class of the documents
 */
public final class MongoDocumentGuard<T> {
    /** The field that holds a document's greatest token. */
    public static final String FIELD = "lockerToken";

    private final MongoCollection<T> documents;
    private volatile @Nullable Boolean isStandalone;

    /**
     * Creates a guard. No I/O.
     *
     * @param documents the collection to protect
     */
    public MongoDocumentGuard(MongoCollection<T> documents) {
        this.documents = documents
                .withWriteConcern(WriteConcern.MAJORITY.withJournal(true))
                .withReadPreference(ReadPreference.primary())
                .withReadConcern(ReadConcern.LOCAL);
    }

    /**
     * Reads a document and records a token in it, so that no earlier holder can change it any more.
     *
     * @param id the document's {@code _id}
     * @param offer the token, and the name of the resource for messages
     * @return the document; empty if it does not exist, in which case no token was recorded
     * @throws StaleTokenException if a later holder has presented its token
     * @throws com.mongodb.MongoException if a request fails; a retry is safe
     */
    public Optional<T> read(Object id, Offer offer) {
        return modify(id, record(offer), offer);
    }

    /**
     * Atomically updates a document and records a token in it, unless a later holder has presented its token.
     *
     * @param id the document's {@code _id}
     * @param update update operators, as from {@link Updates}; they must not name {@value #FIELD}
     * @param offer the token, and the name of the resource for messages
     * @return the updated document; empty if it does not exist, in which case nothing was changed
     * @throws StaleTokenException if a later holder has presented its token; nothing was changed
     * @throws com.mongodb.MongoException if a request fails; as with any update, the change may have been made
     */
    public Optional<T> update(Object id, Bson update, Offer offer) {
        return modify(id, Updates.combine(update, record(offer)), offer);
    }

    private static Bson record(Offer offer) {
        return Updates.max(FIELD, offer.token().value());
    }

    private Optional<T> modify(Object id, Bson update, Offer offer) {
        // Without $eq, an id that is itself a document could act as a query.
        Bson document = new Document("_id", new Document("$eq", Objects.requireNonNull(id, "id")));
        Bson stale = Filters.gt(FIELD, offer.token().value());
        boolean standalone = isStandalone(document);
        T updated = documents.findOneAndUpdate(
                Filters.and(document, Filters.not(stale)),
                update,
                new FindOneAndUpdateOptions().returnDocument(ReturnDocument.AFTER));
        if (updated != null) {
            if (standalone) {
                awaitJournal(offer);
            }
            return Optional.of(updated);
        }
        BsonDocument later = documents
                .find(Filters.and(document, stale), BsonDocument.class)
                .projection(Projections.include(FIELD))
                .first();
        if (later != null) {
            throw new StaleTokenException(
                    offer, new FencingToken(later.getNumber(FIELD).longValue()));
        }
        return Optional.empty();
    }

    /** Asks the server once. Only a replica set or a router adds its logical time to a response. */
    private boolean isStandalone(Bson document) {
        Boolean known = isStandalone;
        if (known == null) {
            known = !documents
                    .find(document)
                    .explain(BsonDocument.class, ExplainVerbosity.QUERY_PLANNER)
                    .containsKey("operationTime");
            isStandalone = known;
        }
        return known;
    }

    /**
     * A standalone server confirms a write for a majority without waiting for its journal. This write changes nothing
     * and does wait. It is a second request because the server may have joined a replica set since it was asked.
     */
    private void awaitJournal(Offer offer) {
        documents
                .withWriteConcern(WriteConcern.W1.withJournal(true))
                .updateOne(Filters.in("_id", List.of()), record(offer));
    }
}
