package io.locker.driver;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.protocol.DecodedRecord;
import io.locker.spi.LockRecord;
import io.locker.spi.RecordListing;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.statemachine.UnreadableDataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Removes the claims of dead sessions from locks that are no longer requested, and this client's own claims that have
 * reappeared.
 *
 * <p>Checks one page of names at a time: again immediately while there is something to remove, and otherwise after a
 * minute, resuming where it stopped. Every client does this, so more clients mean that a lock is checked sooner. An
 * inspected lock is checked early; otherwise repeated inspections would keep showing dead claims.
 *
 * <p>Clients share the work: each reads a page in random order, and stops once it has found a few sessions that are all
 * alive, because their clients read the page too. So a client's cost does not grow with the number of clients.
 */
final class DeadSessionCleanup {
    private static final int PAGE = 100;
    private static final int SAMPLED_SESSIONS = 8;
    private static final int MAX_UNCHECKED = 100_000;
    private static final long FIRST = 5_000_000_000L;
    private static final long PAUSE = 60_000_000_000L;
    private static final long NO_PAUSE = 100_000_000L;
    private static final long BETWEEN_INSPECTED = 1_000_000_000L;

    private final StoreAdapter adapter;
    private final ClientContext client;
    private final StoreBackend store;
    private final AtomicLong inspectedNext;
    private final AtomicReference<TimeSource.@Nullable Timer> next = new AtomicReference<>();

    /** The locks that were inspected since the last check, and the sessions seen at them. */
    private final Map<LockName, Set<String>> unchecked = new ConcurrentHashMap<>();

    private final AtomicBoolean checking = new AtomicBoolean();
    private String after = "";

    DeadSessionCleanup(StoreAdapter adapter, StoreBackend store) {
        this.adapter = adapter;
        client = adapter.client();
        this.store = store;
        inspectedNext = new AtomicLong(client.time().nanos());
    }

    /** Notes the sessions seen at a lock. At most once a second, a background task checks all noted sessions. */
    void inspected(LockName name, Set<String> sessions) {
        if (unchecked.size() < MAX_UNCHECKED) {
            unchecked.put(name, Set.copyOf(sessions));
        }
        long now = client.time().nanos();
        long next = inspectedNext.get();
        if (now - next >= 0
                && inspectedNext.compareAndSet(next, now + BETWEEN_INSPECTED)
                && checking.compareAndSet(false, true)) {
            client.threads().request(() -> clearInspected(name));
        }
    }

    private void clearInspected(LockName name) {
        try {
            unchecked.remove(name);
            clearSample(List.of(name).iterator(), store::read);
            clearUnchecked();
        } catch (LockException | UnreadableDataException e) {
            // A read-only user can still inspect locks. Other operations report the store's failures.
        } catch (RuntimeException | Error e) {
            client.bugs().unavailable("CleanUp", e);
        } finally {
            checking.set(false);
        }
    }

    private void clearUnchecked() {
        Map<LockName, Set<String>> seen = new HashMap<>(unchecked);
        seen.forEach(unchecked::remove);
        Set<String> suspects = new TreeSet<>();
        seen.values().forEach(suspects::addAll);
        Set<String> dead = suspects.isEmpty() ? Set.of() : store.sessions().bury(suspects);
        seen.forEach((name, sessions) -> {
            if (!Collections.disjoint(dead, sessions)) {
                adapter.removeDeadClaims(name);
            }
        });
    }

    void begin() {
        scheduleSweep(FIRST);
    }

    private void scheduleSweep(long pause) {
        long varied = pause + ThreadLocalRandom.current().nextLong(1 + pause / 5);
        next.set(client.requestAfter(varied, this::sweepPage));
        if (client.isClosed()) {
            close();
        }
    }

    /** Stops the clean-up. */
    void close() {
        TimeSource.Timer timer = next.getAndSet(null);
        if (timer != null) {
            timer.cancel();
        }
    }

    private void sweepPage() {
        if (client.isClosed()) {
            return;
        }
        if (!adapter.hasSessions()) {
            scheduleSweep(PAUSE); // an idle client sends nothing
            return;
        }
        boolean found = false;
        try {
            clearUnchecked(); // No further inspection may follow a listing.
            found = store.listing().map(this::clearNextSample).orElseGet(this::clearNextPage);
        } catch (LockException | UnreadableDataException e) {
            after = "";
        } catch (RuntimeException | Error e) {
            client.bugs().unavailable("CleanUp", e);
            after = "";
        }
        scheduleSweep(found ? NO_PAUSE : PAUSE);
    }

    private boolean clearNextSample(RecordListing listing) {
        Map<LockName, LockRecord> sample = listing.nextSample();
        return clear(List.copyOf(sample.keySet()), name -> Objects.requireNonNull(sample.get(name)));
    }

    private boolean clearNextPage() {
        List<LockName> page = store.names("", after, PAGE);
        after = page.size() < PAGE ? "" : page.getLast().value();
        return clear(page);
    }

    /** Returns whether there was anything to remove. */
    boolean clear(List<LockName> page) {
        return clear(page, store::read);
    }

    private boolean clear(List<LockName> page, Function<LockName, LockRecord> reader) {
        List<LockName> shuffled = new ArrayList<>(page);
        Collections.shuffle(shuffled, ThreadLocalRandom.current());
        Iterator<LockName> names = shuffled.iterator();
        boolean found = clearSample(names, reader);
        while (found && names.hasNext()) {
            clearSample(names, reader);
        }
        return found;
    }

    /** Reads locks until it has found enough sessions, and returns whether there was anything to remove. */
    private boolean clearSample(Iterator<LockName> names, Function<LockName, LockRecord> reader) {
        Map<LockName, DecodedRecord> records = new LinkedHashMap<>();
        Set<String> suspects = new TreeSet<>();
        boolean forgotten = false;
        while (names.hasNext() && suspects.size() < SAMPLED_SESSIONS) {
            LockName name = names.next();
            DecodedRecord decoded = adapter.decode(name, reader.apply(name));
            records.put(name, decoded);
            Set<String> sessions = decoded.coming().sessions();
            suspects.addAll(sessions);
            forgotten |= adapter.endForgottenClaims(name, sessions);
        }
        Set<String> dead = suspects.isEmpty() ? Set.of() : store.sessions().bury(suspects);
        List<LockName> stale = new ArrayList<>();
        records.forEach((name, decoded) -> {
            boolean leftBehind = decoded.coming().isIdle() && !decoded.record().isEmpty();
            if (leftBehind || decoded.coming().sessions().stream().anyMatch(dead::contains)) {
                stale.add(name);
            }
        });
        stale.forEach(adapter::removeDeadClaims);
        return forgotten || !stale.isEmpty();
    }
}
