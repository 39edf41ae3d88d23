package io.locker.guards;

import io.locker.api.FencingToken;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A token store in the memory of this process, for a resource that is accessed only through this process. The tokens
 * are lost when the process ends, after which an older token would be accepted.
 *
 * <p>The number of resources is bounded. The least recently used ones are evicted first, and the greatest evicted token
 * becomes the floor: an unknown resource rejects tokens below it, so an older token is never accepted again. A valid
 * holder is rejected needlessly if its token is below the floor on its first access. Because the tokens of one store
 * increase across all its locks, that affects only a hold that is older than the last access to an evicted resource.
 *
 * <p>All methods may be called from any thread.
 */
public final class MemoryTokens implements TokenStore {
    private static final int RESOURCES = 100_000;

    private final int capacity;
    private final ReentrantLock lock = new ReentrantLock();
    /** In order of last access. */
    private final LinkedHashMap<String, ResourceState> rooms = new LinkedHashMap<>(16, 0.75f, true);

    private long floor;

    /** Creates a store for up to 100,000 resources, of about 200 bytes each. */
    public MemoryTokens() {
        this(RESOURCES);
    }

    /**
     * Creates a store for the given number of resources.
     *
     * @param capacity the maximum number of resources, not counting those that a writer is currently using; at least 1
     */
    public MemoryTokens(int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity must be at least 1. capacity=" + capacity);
        }
        this.capacity = capacity;
    }

    @Override
    public Optional<Stay> enter(Offer offer, Duration atMost) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long token = offer.token().value();
            ResourceState room = rooms.get(offer.resource());
            if (token < (room == null ? floor : room.greatest)) {
                throw new StaleTokenException(offer, new FencingToken(room == null ? floor : room.greatest));
            }
            if (room == null) {
                room = new ResourceState(lock.newCondition());
                rooms.put(offer.resource(), room);
            }
            room.greatest = token;
            return enter(room, offer, atMost);
        } finally {
            forget();
            lock.unlock();
        }
    }

    private Optional<Stay> enter(ResourceState room, Offer offer, Duration atMost) throws InterruptedException {
        long token = offer.token().value();
        long left = atMost.toNanos();
        room.visitors++;
        try {
            while (room.inside > 0 && room.insideWith < token) {
                if (left <= 0) {
                    return Optional.empty();
                }
                left = room.empty.awaitNanos(left);
                if (room.greatest > token) {
                    throw new StaleTokenException(offer, new FencingToken(room.greatest));
                }
            }
            room.inside++;
            room.insideWith = token;
            room.visitors++;
            return Optional.of(stay(room));
        } finally {
            room.visitors--;
        }
    }

    private Stay stay(ResourceState room) {
        AtomicBoolean over = new AtomicBoolean();
        return () -> {
            if (over.compareAndSet(false, true)) {
                leave(room);
            }
        };
    }

    private void leave(ResourceState room) {
        lock.lock();
        try {
            room.visitors--;
            room.inside--;
            if (room.inside == 0) {
                room.empty.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private void forget() {
        Iterator<Map.Entry<String, ResourceState>> longestAgo = rooms.entrySet().iterator();
        while (rooms.size() > capacity && longestAgo.hasNext()) {
            ResourceState room = longestAgo.next().getValue();
            if (room.visitors == 0) {
                floor = Math.max(floor, room.greatest);
                longestAgo.remove();
            }
        }
    }

    /** Returns how many resources are remembered. */
    int size() {
        lock.lock();
        try {
            return rooms.size();
        } finally {
            lock.unlock();
        }
    }

    /** The greatest token of one resource, and its current writers. */
    private static final class ResourceState {
        private final Condition empty;
        private long greatest;
        private int inside;
        private long insideWith;
        /** The number of writers that have entered or are waiting. The resource is not evicted while there are any. */
        private int visitors;

        ResourceState(Condition empty) {
            this.empty = empty;
        }
    }
}
