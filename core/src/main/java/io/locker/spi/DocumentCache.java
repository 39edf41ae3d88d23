package io.locker.spi;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain KnownDocument documents with a queue} that one client saw last: eight million characters at most, or
 * one document that is longer. It never answers in place of the store. Safe for use by several threads.
 */
public final class DocumentCache {
    private static final int MOST_CHARACTERS = 8_000_000;

    private final Function<byte[], String> digest;
    private final int shortest;
    private final ReentrantLock guard = new ReentrantLock();

    /** What was seen longest ago comes first. */
    private final Map<LockName, KnownDocument> documents = new LinkedHashMap<>();

    private long characters;

    /**
     * Makes an empty cache.
     *
     * @param digest what the store computes of a run, in lower-case hexadecimal digits
     * @param shortest from how many characters a document is worth keeping
     */
    public DocumentCache(Function<byte[], String> digest, int shortest) {
        this.digest = digest;
        this.shortest = shortest;
    }

    /**
     * Returns what the next request about a lock can refer to.
     *
     * @param name the lock
     * @return the document; null if none is kept
     */
    public @Nullable KnownDocument get(LockName name) {
        guard.lock();
        try {
            return documents.get(name);
        } finally {
            guard.unlock();
        }
    }

    /**
     * Makes the record from the store's answer, and remembers it.
     *
     * @param name the lock
     * @param known what the answer refers to; null if it has the document itself
     * @param answer the answer
     * @return the record; empty if it has to be read whole
     */
    public Optional<LockRecord> resolve(LockName name, @Nullable KnownDocument known, LockRecord answer) {
        LockRecord record = known == null ? answer : known.restore(answer);
        remember(name, record == null ? LockRecord.ABSENT : record);
        return Optional.ofNullable(record);
    }

    /**
     * Makes the record from the store's answer to a post, which has been carried out.
     *
     * @param name the lock
     * @param known what the answer refers to; null if it has the document itself
     * @param answer the answer
     * @param readWhole reads the record, on this thread, if the answer is not enough
     * @return the record
     * @throws OutcomeUnknownException if that read fails; the post must not be repeated
     */
    public LockRecord resolvePosted(
            LockName name, @Nullable KnownDocument known, LockRecord answer, Supplier<LockRecord> readWhole) {
        try {
            return resolve(name, known, answer).orElseGet(readWhole);
        } catch (LockException e) {
            throw new OutcomeUnknownException("The lock could not be read after a post. name=" + name.value(), e);
        }
    }

    private void remember(LockName name, LockRecord record) {
        guard.lock();
        try {
            KnownDocument before = documents.remove(name);
            characters -= before == null ? 0 : before.length();
            String text = record.document();
            if (text != null && text.length() >= shortest && text.contains(KnownDocument.WAITER)) {
                characters += text.length();
                Iterator<KnownDocument> oldest = documents.values().iterator();
                while (characters > MOST_CHARACTERS && oldest.hasNext()) {
                    characters -= oldest.next().length();
                    oldest.remove();
                }
                documents.put(name, new KnownDocument(record, digest));
            }
        } finally {
            guard.unlock();
        }
    }
}
