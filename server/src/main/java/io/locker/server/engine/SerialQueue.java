package io.locker.server.engine;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A non-blocking queue whose items are added by many threads and handled in order, by one thread at a time.
 *
 * <p>A thread that finds another one working leaves its item to that thread. An item could be missed if it arrives
 * after the worker's last poll but before the worker has signalled that it is done. The worker therefore polls once
 * more after signalling; a thread that arrives later finds no worker.
 */
public final class SerialQueue<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean working = new AtomicBoolean();
    private final Consumer<T> handler;
    private final Runnable afterwards;

    /** Creates an empty queue, which runs {@code afterwards} whenever it has been drained. */
    public SerialQueue(Consumer<T> handler, Runnable afterwards) {
        this.handler = handler;
        this.afterwards = afterwards;
    }

    /** Adds an item for {@link #work} to handle. */
    public void add(T item) {
        items.add(item);
    }

    /** Handles the queued items, unless another thread is doing so. */
    public void work() {
        while (!items.isEmpty() && working.compareAndSet(false, true)) {
            try {
                for (T item = items.poll(); item != null; item = items.poll()) {
                    handler.accept(item);
                }
                afterwards.run();
            } finally {
                working.set(false);
            }
        }
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }
}
