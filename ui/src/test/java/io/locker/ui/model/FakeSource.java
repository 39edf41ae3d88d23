package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.jobs.history.JobHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A backend whose locks a test sets directly. It counts its requests, and can fail or be slow. Thread-safe. */
public final class FakeSource implements LockSource {
    /** The token of every hold. */
    public static final FencingToken TOKEN = new FencingToken(1024);

    private static final LockInfo.Share EXCLUSIVE = new LockInfo.Share(LockMode.EXCLUSIVE, 0);

    final AtomicInteger requests = new AtomicInteger();
    final AtomicInteger locksRead = new AtomicInteger();
    final AtomicInteger closes = new AtomicInteger();
    volatile Runnable perLock = () -> {};

    private final NavigableMap<String, LockStatus> locks = new ConcurrentSkipListMap<>();
    private final List<String> breaks = new CopyOnWriteArrayList<>();
    private volatile @Nullable LockException failure;

    /**
     * Sets the exclusive holder and the waiters of a lock. Each is a session, or {@code SESSION:PURPOSE}. The client of
     * the sessions {@code a} and {@code a.2} is {@code host-a}. A session whose name contains {@code dead} is dead.
     */
    public FakeSource set(String name, String holder, String... waiters) {
        return set(name, TOKEN, holder, waiters);
    }

    FakeSource set(String name, FencingToken token, String holder, String... waiters) {
        Map<String, Liveness> sessions = new HashMap<>();
        Stream.concat(Stream.of(holder), Stream.of(waiters))
                .map(FakeSource::session)
                .forEach(id -> sessions.put(id, id.contains("dead") ? Liveness.DEAD : Liveness.ALIVE));
        LockInfo.GrantInfo grant = new LockInfo.GrantInfo(token, Optional.of(Duration.ofSeconds(5)), false, false);
        LockInfo.Holder held = new LockInfo.Holder(client(holder), session(holder), purpose(holder), EXCLUSIVE, grant);
        List<LockInfo.Waiter> queue = Stream.of(waiters)
                .map(one -> new LockInfo.Waiter(client(one), session(one), purpose(one), EXCLUSIVE))
                .toList();
        LockInfo info = new LockInfo(new LockName(name), 0, List.of(held), queue, Optional.empty(), false, false);
        locks.put(name, new LockStatus(info, sessions));
        return this;
    }

    /** Turns a lock into a semaphore whose permits the given sessions hold. */
    FakeSource semaphore(String name, List<String> holders, String... waiters) {
        List<LockInfo.Holder> held = holders.stream()
                .map(holder -> set(name, holder).info(name).holders().get(0))
                .toList();
        List<LockInfo.Waiter> queue =
                set(name, holders.get(0), waiters).info(name).waiters();
        LockInfo info = new LockInfo(new LockName(name), held.size(), held, queue, Optional.empty(), false, false);
        locks.put(name, new LockStatus(info, Map.of()));
        return this;
    }

    /** Sets the leader and the other candidates of an election, like {@link #set}. */
    FakeSource elect(String name, String leader, String... candidates) {
        LockStatus plain = set(name, leader, candidates)
                .statusOf(List.of(new LockName(name)))
                .get(0);
        LockInfo.Share update = new LockInfo.Share(LockMode.UPDATE, 0);
        LockInfo.Holder held = new LockInfo.Holder(
                client(leader),
                session(leader),
                leader,
                update,
                plain.info().holders().get(0).grant());
        List<LockInfo.Waiter> queue = Stream.of(candidates)
                .map(one -> new LockInfo.Waiter(client(one), session(one), one, update))
                .toList();
        LockInfo info = new LockInfo(new LockName(name), 0, List.of(held), queue, Optional.empty(), true, false);
        locks.put(name, new LockStatus(info, plain.sessions()));
        return this;
    }

    /** Stores the history of a job. */
    void record(JobHistory history) {
        LockName name = JobHistory.lockOf(history.job());
        LockInfo.AttachedValue value = new LockInfo.AttachedValue(history.encode(), Duration.ZERO);
        locks.put(
                name.value(),
                new LockStatus(
                        new LockInfo(name, 0, List.of(), List.of(), Optional.of(value), false, false), Map.of()));
    }

    private LockInfo info(String name) {
        return locks.getOrDefault(name, free(new LockName(name))).info();
    }

    private static String client(String claim) {
        return "host-" + session(claim).split("\\.", 2)[0];
    }

    private static String session(String claim) {
        return claim.split(":", 2)[0];
    }

    private static String purpose(String claim) {
        return claim.contains(":") ? claim.split(":", 2)[1] : "";
    }

    void remove(String name) {
        locks.remove(name);
    }

    /** Makes all requests throw, or with null succeed again. */
    public void failWith(@Nullable LockException thrown) {
        failure = thrown;
    }

    /** Returns {@code NAME: REASON} for each lock that was broken. */
    public List<String> breaks() {
        return breaks;
    }

    private void request() {
        requests.incrementAndGet();
        LockException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
    }

    @Override
    public String address() {
        return "fake:";
    }

    @Override
    public List<LockName> names(String after, int limit) {
        request();
        List<LockName> names = new ArrayList<>();
        for (String name = locks.higherKey(after); name != null && names.size() < limit; name = locks.higherKey(name)) {
            names.add(new LockName(name));
        }
        return names;
    }

    @Override
    public List<LockStatus> statusOf(List<LockName> names) {
        request();
        locksRead.addAndGet(names.size());
        names.forEach(name -> perLock.run());
        return names.stream()
                .map(name -> locks.getOrDefault(name.value(), free(name)))
                .toList();
    }

    private static LockStatus free(LockName name) {
        return new LockStatus(new LockInfo(name, 0, List.of(), List.of(), Optional.empty(), false, false), Map.of());
    }

    @Override
    public boolean breakHolds(LockName name, String reason, FencingToken token) {
        request();
        boolean held = token.equals(TOKEN) && locks.remove(name.value()) != null;
        if (held) {
            breaks.add(name + ": " + reason);
        }
        return held;
    }

    @Override
    public void close() {
        closes.incrementAndGet();
    }
}
