package io.locker.server.http;

import io.locker.server.http.request.HttpSessionId;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The request ids whose holds this node has recently released, as hashes in a table of fixed size. One id may replace
 * another, and two ids may collide, so the answers may delay a response but never decide it. Thread-safe.
 */
final class RecentRequestIds {
    private static final int SLOTS = 1 << 16;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final AtomicLongArray hashes = new AtomicLongArray(SLOTS);

    boolean wasReleased(HttpSessionId session) {
        long hash = hash(session);
        return hashes.get(slot(hash)) == hash;
    }

    /** Records a release. */
    void released(HttpSessionId session) {
        long hash = hash(session);
        hashes.set(slot(hash), hash);
    }

    private static long hash(HttpSessionId session) {
        return session.id().chars().asLongStream().reduce(FNV_OFFSET, (hash, c) -> (hash ^ c) * FNV_PRIME);
    }

    private static int slot(long hash) {
        return Long.hashCode(hash) & (SLOTS - 1);
    }
}
