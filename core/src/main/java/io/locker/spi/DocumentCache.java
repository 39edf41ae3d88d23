package io.locker.spi;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.statemachine.LockDocumentCodec;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the {@linkplain KnownDocument documents with a queue} that one client saw most recently. It holds at most
 * eight million characters, or a single longer document. It never replaces a request to the store. Safe for use by
 * several threads.
 */
public final class DocumentCache {
    private static final int MOST_CHARACTERS = 8_000_000;

    private final Function<byte[], String> digest;
    private final int shortest;
    private final Object guard = new Object();

    /** Ordered from least to most recently seen. */
    private final Map<LockName, KnownDocument> documents = new LinkedHashMap<>();

    /** The keys of {@link #documents}. A lock without a queue is not among them, and so never takes the mutex. */
    private final Set<LockName> cached = ConcurrentHashMap.newKeySet();

    private long characters;

    /**
     * Creates an empty cache.
     *
     * @param digest the function that computes the same digest of a byte sequence as the store does, in lower-case
     *     hexadecimal digits
     * @param shortest the minimum length of a document to cache, in characters
     */
    public DocumentCache(Function<byte[], String> digest, int shortest) {
        this.digest = digest;
        this.shortest = shortest;
    }

    /**
     * Returns the cached document that the next request for a lock can refer to.
     *
     * @param name the lock
     * @return the document; null if none is cached
     */
    public @Nullable KnownDocument get(LockName name) {
        if (!cached.contains(name)) {
            return null;
        }
        synchronized (guard) {
            return documents.get(name);
        }
    }

    /**
     * Reconstructs the record from the store's response, and caches its document.
     *
     * @param name the lock
     * @param known the document that the response refers to; null if the response contains the whole document
     * @param answer the store's response
     * @return the record; empty if it must be read in full
     */
    public Optional<LockRecord> resolve(LockName name, @Nullable KnownDocument known, LockRecord answer) {
        LockRecord record = known == null ? answer : known.restore(answer);
        remember(name, record == null ? LockRecord.ABSENT : record);
        return Optional.ofNullable(record);
    }

    /**
     * Reconstructs the record from the store's response to a successful post.
     *
     * @param name the lock
     * @param known the document that the response refers to; null if the response contains the whole document
     * @param answer the store's response
     * @param readWhole the function that reads the whole record; called on this thread if the response is not
     *     sufficient
     * @return the record
     * @throws OutcomeUnknownException if that read fails; the post must not be repeated
     */
    public LockRecord resolvePosted(
            LockName name, @Nullable KnownDocument known, LockRecord answer, Supplier<LockRecord> readWhole) {
        try {
            return resolve(name, known, answer).orElseGet(readWhole);
        } catch (LockException e) {
            throw new OutcomeUnknownException(
                    "The request was stored, but the lock could not be read afterwards. name=" + name.value(), e);
        }
    }

    private void remember(LockName name, LockRecord record) {
        String text = record.document();
        boolean hasQueue = text != null && text.length() >= shortest && text.contains(LockDocumentCodec.WAITER);
        if (!hasQueue && !cached.contains(name)) {
            return;
        }
        synchronized (guard) {
            KnownDocument before = documents.remove(name);
            characters -= before == null ? 0 : before.length();
            if (hasQueue) {
                add(name, new KnownDocument(record, digest));
            } else {
                cached.remove(name);
            }
        }
    }

    private void add(LockName name, KnownDocument document) {
        characters += document.length();
        Iterator<Map.Entry<LockName, KnownDocument>> oldest =
                documents.entrySet().iterator();
        while (characters > MOST_CHARACTERS && oldest.hasNext()) {
            Map.Entry<LockName, KnownDocument> evicted = oldest.next();
            characters -= evicted.getValue().length();
            cached.remove(evicted.getKey());
            oldest.remove();
        }
        documents.put(name, document);
        cached.add(name);
    }
}
