package io.locker.mongodb.guard;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.ReturnDocument;
import com.mongodb.client.model.Updates;
import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.util.Objects;
import org.bson.BsonDocument;

/**
 * A guard that lets a transaction commit only if no later holder of the lock has presented its fencing token. The lock
 * may be on any backend.
 *
 * <p>The guard keeps the greatest token of each resource in a collection of its own. These documents must not be
 * deleted while a holder may still write. This class is thread-safe.
 *
 * <p>The guard increments a counter beside the token, because an update that changes nothing does not conflict with a
 * later holder's.
 */
public final class MongoTransactionGuard {
    private static final String TOKEN = "token";

    private final MongoCollection<BsonDocument> fences;

    /**
     * Creates a guard. No I/O.
     *
     * @param fences the collection for the tokens, from the client whose sessions the guard checks; the first check
     *     creates it if necessary
     */
    public MongoTransactionGuard(MongoCollection<?> fences) {
        this.fences = fences.withDocumentClass(BsonDocument.class)
                .withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry());
    }

    /**
     * Checks and records a token as part of a transaction. Call it before the transaction reads anything. Blocks for
     * one request, within the timeouts of the session.
     *
     * <p>Of two overlapping transactions that check one resource, the second fails with a write conflict.
     * {@link ClientSession#withTransaction} then runs it again.
     *
     * @param session a session with an active transaction
     * @param offer the resource and the token
     * @throws StaleTokenException if a later holder has presented its token; the caller must abort the transaction, as
     *     {@code withTransaction} does
     * @throws IllegalStateException if the session has no active transaction; nothing was changed
     * @throws com.mongodb.MongoException if the request fails; the caller must abort the transaction
     */
    public void check(ClientSession session, Offer offer) {
        if (!session.hasActiveTransaction()) {
            throw new IllegalStateException(
                    "The guard protects only a transaction; start one first. resource=" + offer.resource());
        }
        // The counter changes the document even for a repeated token, so that a later holder's check conflicts.
        BsonDocument fence = fences.findOneAndUpdate(
                session,
                Filters.eq(offer.resource()),
                Updates.combine(Updates.max(TOKEN, offer.token().value()), Updates.inc("checks", 1L)),
                new FindOneAndUpdateOptions().upsert(true).returnDocument(ReturnDocument.AFTER));
        long seen = Objects.requireNonNull(fence).getNumber(TOKEN).longValue();
        if (seen > offer.token().value()) {
            throw new StaleTokenException(offer, new FencingToken(seen));
        }
    }
}
