package io.locker.queue;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A first-in, first-out queue of waiters. Adding, removing and finding the head take constant time, and a waiter's
 * position is found without scanning the queue. An empty queue takes no space.
 */
public final class WaitQueue<K, W> {
    /** In a queue that was never longer than this, scanning is cheaper than maintaining counts. */
    private static final int SHORT = 64;

    private final ToLongFunction<W> number;
    private Map<K, W> waiting = Collections.emptyMap();
    private @Nullable PositionIndex numbers;

    /** Creates an empty queue, in which a waiter's number must exceed those of all waiters ahead of it. */
    public WaitQueue(ToLongFunction<W> number) {
        this.number = number;
    }

    /** Creates an independent copy of a queue. */
    public WaitQueue(WaitQueue<K, W> other) {
        this(other.number);
        for (Map.Entry<K, W> entry : other.waiting.entrySet()) {
            add(entry.getKey(), entry.getValue());
        }
    }

    /** Adds a waiter at the end of the queue, under a key that must be unique in it. */
    public void add(K key, W waiter) {
        if (waiting.isEmpty()) {
            waiting = new LinkedHashMap<>(4);
        }
        waiting.put(key, waiter);
        if (numbers != null) {
            numbers.add(number.applyAsLong(waiter));
        } else if (waiting.size() > SHORT) {
            PositionIndex counted = new PositionIndex();
            waiting.values().forEach(each -> counted.add(number.applyAsLong(each)));
            numbers = counted;
        }
    }

    /** Removes a waiter from any position in the queue, and returns whether it was there. */
    public boolean remove(K key) {
        W waiter = waiting.isEmpty() ? null : waiting.remove(key);
        if (waiting.isEmpty()) {
            waiting = Collections.emptyMap();
            numbers = null;
        } else if (waiter != null && numbers != null) {
            numbers.remove(number.applyAsLong(waiter));
        }
        return waiter != null;
    }

    /** Returns the waiter with the given key; null if it is not in the queue. */
    public @Nullable W get(K key) {
        return waiting.get(key);
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    public int size() {
        return waiting.size();
    }

    /** Returns the first waiter; null if the queue is empty. */
    public @Nullable W head() {
        return waiting.isEmpty() ? null : waiting.values().iterator().next();
    }

    /** Returns a live view of all waiters, in queue order. */
    public Collection<W> all() {
        return waiting.isEmpty() ? Collections.emptyList() : Collections.unmodifiableCollection(waiting.values());
    }

    /** Returns the number of waiters ahead of one that is in this queue. */
    public int inFrontOf(W waiter) {
        long own = number.applyAsLong(waiter);
        if (numbers != null) {
            return numbers.below(own);
        }
        int position = 0;
        for (W other : waiting.values()) {
            if (number.applyAsLong(other) == own) {
                break;
            }
            position++;
        }
        return position;
    }
}
