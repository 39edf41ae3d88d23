package io.locker.internal.store;

import io.locker.spi.TimeSource;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pages through a store that cannot list in order. The first page must read everything, so the rest is kept for the
 * call that continues exactly where that page ended. Any other call reads again. This class is thread-safe.
 */
public final class SortedPages<T> {
    private static final int MAX_KEPT = 8;
    private static final long KEPT_FOR = 30_000_000_000L;

    /** The unread part of a listing. Whoever empties the reference owns the items. */
    private record Rest<T>(String prefix, String after, AtomicReference<@Nullable List<T>> items) {}

    private final TimeSource time;
    private final Function<T, String> key;
    private final Deque<Rest<T>> kept = new ConcurrentLinkedDeque<>();

    /** Creates an instance for listings in which the key of a page's last item says where the next page starts. */
    public SortedPages(TimeSource time, Function<T, String> key) {
        this.time = time;
        this.key = key;
    }

    /**
     * Returns the page after a key.
     *
     * @param scan reads all items that have the prefix and follow the key, and sorts them
     */
    public List<T> page(String prefix, String after, int limit, Supplier<List<T>> scan) {
        List<T> items = take(prefix, after);
        if (items == null) {
            items = scan.get();
        }
        if (items.size() < limit) {
            return items;
        }
        String last = key.apply(items.get(limit - 1));
        keep(new Rest<>(prefix, last, new AtomicReference<>(items.subList(limit, items.size()))));
        return List.copyOf(items.subList(0, limit));
    }

    private @Nullable List<T> take(String prefix, String after) {
        for (Rest<T> rest : kept) {
            if (rest.prefix.equals(prefix) && rest.after.equals(after)) {
                return remove(rest);
            }
        }
        return null;
    }

    private void keep(Rest<T> rest) {
        kept.addFirst(rest);
        kept.stream().skip(MAX_KEPT).toList().forEach(this::remove);
        time.at(time.nanos() + KEPT_FOR, () -> remove(rest));
    }

    private @Nullable List<T> remove(Rest<T> rest) {
        kept.remove(rest);
        return rest.items.getAndSet(null);
    }
}
