package io.locker.server.access;

import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.engine.TableObserver;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * An observer that logs one line of JSON on the leader whenever a hold begins or ends. A dedicated thread writes the
 * lines. If that thread falls behind, lines are dropped and counted, so that no client waits for the log.
 *
 * <p>A line has the lock, user, holder, purpose, mode, fencing token and an {@code event}: {@code granted},
 * {@code converted}, {@code released}, {@code broken}, {@code expired} or {@code closed}. The observer needs some extra
 * heap for each hold.
 *
 * <p>While a client keeps a lock between its holds, the observer sees only one long hold.
 */
public final class HoldLog implements TableObserver, AutoCloseable {
    private static final int QUEUE = 10_000;
    private static final long CLOSE_SECONDS = 2;

    private final Consumer<String> out;
    private final LongSupplier clock;
    private final AtomicLong dropped = new AtomicLong();
    private final ExecutorService writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE),
            DaemonThreads.factory("locker-hold-log"),
            (task, executor) -> dropped.incrementAndGet());

    /**
     * The current holds, because the table no longer has a hold when its end is observed. Sorted, so that the claims of
     * a session are adjacent.
     */
    private final NavigableMap<ClaimId, Map<LockName, Grant>> holds = new TreeMap<>();

    /**
     * Creates the log.
     *
     * @param out the consumer that receives each line; may block
     * @param clock the time of day in microseconds, for timestamps
     */
    public HoldLog(Consumer<String> out, LongSupplier clock) {
        this.out = out;
        this.clock = clock;
    }

    @Override
    public void begin(LockTable table) {
        holds.clear();
        for (LockView lock : table.locks()) {
            lock.grants().forEach(grant -> holdsOf(grant.claim().id()).put(lock.name(), grant));
        }
    }

    private Map<LockName, Grant> holdsOf(ClaimId claim) {
        return holds.computeIfAbsent(claim, _ -> new HashMap<>(2));
    }

    /**
     * Logs the holds that a command began or ended. Consults the table, because a repeated command gets its old reply.
     */
    @Override
    public void applied(Command command, LockTable.CommandResult result, LockTable table) {
        switch (command) {
            case Command.Release release -> logEnds(release.claim(), "released", table);
            case Command.ReleaseOne release -> logEnds(release.claim(), "released", table);
            case Command.Withdraw withdraw -> logEnds(withdraw.claim(), "released", table);
            case Command.Acquire acquire -> logGrant(acquire.claim().id(), acquire.lock(), table);
            case Command.Convert convert ->
                List.copyOf(holds.getOrDefault(convert.claim(), Map.of()).keySet())
                        .forEach(lock -> logGrant(convert.claim(), lock, table));
            case Command.Settle _,
                    Command.Attach _,
                    Command.OpenSession _,
                    Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.BreakHolds _ -> {}
        }
        result.events().forEach(event -> logEnds(event, table));
        for (Event event : result.events()) {
            switch (event) {
                case Event.Granted granted -> logGrant(granted.claim(), granted.lock(), table);
                case Event.Converted converted ->
                    logGrant(converted.grant().claim().id(), converted.lock(), table);
                case Event.Broken _, Event.Settled _, Event.Contended _, Event.SessionEnded _ -> {}
            }
        }
    }

    private void logEnds(Event event, LockTable table) {
        switch (event) {
            case Event.Broken broken -> logEnds(broken.claim(), "broken", table);
            case Event.SessionEnded ended -> {
                ClaimId first = new ClaimId(ended.session(), 1);
                ClaimId last = new ClaimId(ended.session(), Long.MAX_VALUE);
                for (ClaimId claim :
                        List.copyOf(holds.subMap(first, true, last, true).keySet())) {
                    logEnds(claim, ended.expired() ? "expired" : "closed", table);
                }
            }
            case Event.Granted _, Event.Converted _, Event.Settled _, Event.Contended _ -> {}
        }
    }

    private void logEnds(ClaimId claim, String how, LockTable table) {
        Map<LockName, Grant> known = holdsOf(claim);
        for (Map.Entry<LockName, Grant> hold : List.copyOf(known.entrySet())) {
            if (table.lock(hold.getKey()).flatMap(lock -> lock.grant(claim)).isEmpty()) {
                write(how, hold.getKey(), hold.getValue());
                known.remove(hold.getKey());
            }
        }
        if (known.isEmpty()) {
            holds.remove(claim);
        }
    }

    private void logGrant(ClaimId claim, LockName name, LockTable table) {
        table.lock(name).flatMap(lock -> lock.grant(claim)).ifPresent(grant -> {
            Grant before = holdsOf(claim).put(name, grant);
            if (before == null || !before.claim().demand().equals(grant.claim().demand())) {
                write(before == null ? "granted" : "converted", name, grant);
            }
        });
    }

    private void write(String event, LockName lock, Grant grant) {
        long micros = clock.getAsLong();
        writer.execute(() -> {
            String at = Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString();
            String user = SessionNamespace.ownerOf(grant.claim().id().session());
            out.accept(new AuditLine(at, event, user)
                    .put("lock", lock.value())
                    .put("mode", grant.claim().demand().mode().name().toLowerCase(Locale.ROOT))
                    .put("holder", grant.claim().origin().holder())
                    .put("purpose", grant.claim().origin().purpose())
                    .put("fencingToken", Long.toString(grant.token()))
                    .toString());
            long lost = dropped.getAndSet(0);
            if (lost > 0) {
                out.accept(new AuditLine(at, "dropped", "")
                        .put("lines", Long.toString(lost))
                        .toString());
            }
        });
    }

    /** Writes the pending lines, waiting at most two seconds. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            writer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
