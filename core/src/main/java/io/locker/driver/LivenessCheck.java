package io.locker.driver;

import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.spi.StoreSessions;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One inspection of locks on a store that also checks the sessions of their holders and waiters. */
final class LivenessCheck {
    private static final int SESSIONS_PER_REQUEST = 250;

    /** Bounds the work on a lock whose clients keep changing. A session that appears later remains unknown. */
    private static final int MAX_ROUNDS = 3;

    private final StoreSessions store;
    private final Function<List<LockName>, List<LockInfo>> reader;
    private final Map<String, Liveness> checked = new HashMap<>();

    LivenessCheck(StoreSessions store, Function<List<LockName>, List<LockInfo>> reader) {
        this.store = store;
        this.reader = reader;
    }

    /**
     * Returns the status of each lock. A client may release and close between the read and the check, so a claim counts
     * as dead only if a read after the check still finds it.
     */
    List<LockStatus> statusOf(List<LockInfo> first) {
        Map<LockName, LockInfo> locks = new HashMap<>();
        List<LockInfo> read = first;
        for (int round = 1; !read.isEmpty(); round++) {
            read.forEach(lock -> locks.put(lock.name(), lock));
            Set<String> dead = round < MAX_ROUNDS ? findDead(read) : Set.of();
            read = reader.apply(read.stream()
                    .filter(lock -> !Collections.disjoint(dead, sessions(lock)))
                    .map(LockInfo::name)
                    .toList());
        }
        return first.stream()
                .map(LockInfo::name)
                .map(name -> status(
                        Objects.requireNonNull(locks.get(name)),
                        session -> checked.getOrDefault(session, Liveness.UNKNOWN)))
                .toList();
    }

    /** Implements {@link SessionObserver#observe}. A closed session is absent too, but leaves no claim behind. */
    Map<String, Liveness> observe(LockName name, Set<String> sessions) {
        Set<String> ended = deadAmong(sessions);
        Set<String> claiming = sessions(reader.apply(List.of(name)).getFirst());
        Map<String, Liveness> found = new HashMap<>();
        for (String session : sessions) {
            Liveness observed = store.observedLiveness(session);
            if (claiming.contains(session)) {
                found.put(session, ended.contains(session) ? Liveness.DEAD : observed);
            } else {
                found.put(session, observed == Liveness.DEAD ? Liveness.DEAD : Liveness.ALIVE);
            }
        }
        return found;
    }

    /** Checks the sessions that have not been checked yet, and returns the dead ones among them. */
    private Set<String> findDead(List<LockInfo> locks) {
        List<String> unchecked = locks.stream()
                .flatMap(lock -> sessions(lock).stream())
                .distinct()
                .filter(session -> !checked.containsKey(session))
                .toList();
        Liveness notDead = store.detectsExpiryOnFirstCheck() ? Liveness.ALIVE : Liveness.UNKNOWN;
        Set<String> dead = new HashSet<>();
        try {
            for (int from = 0; from < unchecked.size(); from += SESSIONS_PER_REQUEST) {
                List<String> batch = unchecked.subList(from, Math.min(unchecked.size(), from + SESSIONS_PER_REQUEST));
                dead.addAll(deadAmong(Set.copyOf(batch)));
                batch.forEach(session -> checked.put(session, dead.contains(session) ? Liveness.DEAD : notDead));
            }
        } catch (LockException e) {
            // The locks have been read, and are worth showing. The remaining sessions are reported as unknown.
        }
        return dead;
    }

    /** Prefers to end the expired sessions, which makes the result final, but a read-only user cannot do that. */
    private Set<String> deadAmong(Set<String> sessions) {
        try {
            return store.bury(sessions);
        } catch (LockException e) {
            return store.findExpired(sessions).orElseThrow(() -> e);
        }
    }

    /** Returns the status of locks whose sessions all have the same liveness. */
    static List<LockStatus> assuming(Liveness liveness, List<LockInfo> locks) {
        return locks.stream().map(lock -> status(lock, session -> liveness)).toList();
    }

    private static LockStatus status(LockInfo lock, Function<String, Liveness> liveness) {
        return new LockStatus(lock, sessions(lock).stream().collect(Collectors.toMap(session -> session, liveness)));
    }

    static Set<String> sessions(LockInfo lock) {
        return Stream.concat(
                        lock.holders().stream()
                                .filter(holder -> !holder.grant().released())
                                .map(LockInfo.Holder::session),
                        lock.waiters().stream().map(LockInfo.Waiter::session))
                .collect(Collectors.toSet());
    }
}
