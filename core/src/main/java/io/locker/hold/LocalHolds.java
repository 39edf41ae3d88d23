package io.locker.hold;

import io.locker.api.LockName;
import io.locker.driver.SessionDriver;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a session's hold of a lock, for diagnostics. An acquire must not pay for an index, so a search builds one.
 * Later searches use it until the garbage collector takes it, or it has no valid hold of their lock.
 */
final class LocalHolds {
    /** The maximum number of holds per session to search. */
    private static final int MAX_SEARCHED = 10_000;

    private static final Map<SessionDriver, WeakReference<Map<LockName, ClientHold>>> INDEXES =
            Collections.synchronizedMap(new WeakHashMap<>());

    private LocalHolds() {}

    static Optional<ClientHold> find(SessionDriver session, LockName name, @Nullable ClientHold except) {
        WeakReference<Map<LockName, ClientHold>> last = INDEXES.get(session);
        Map<LockName, ClientHold> index = last == null ? null : last.get();
        ClientHold known = index == null ? null : index.get(name);
        return known != null && known != except && known.isValid()
                ? Optional.of(known)
                : Optional.ofNullable(index(session, except).get(name));
    }

    private static Map<LockName, ClientHold> index(SessionDriver session, @Nullable ClientHold except) {
        Map<LockName, ClientHold> index = new HashMap<>();
        Stream<ClientHold> holds = ClientHold.of(session).limit(MAX_SEARCHED).filter(hold -> hold != except);
        holds.forEach(hold -> index.putIfAbsent(hold.name(), hold));
        INDEXES.put(session, new WeakReference<>(index));
        return index;
    }
}
