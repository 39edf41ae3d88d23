package io.locker.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest broken holds that a client has come across, whoever held them. A client of a log sees every break. Any
 * other sees one only if it inspects the lock before the holder has read and removed its note. Thread-safe.
 */
public final class RecentBreaks {
    private static final int CAPACITY = 1_000;

    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<BrokenHold, String> reasons = new LinkedHashMap<>();

    private record BrokenHold(LockName lock, long token) {}

    RecentBreaks() {}

    void addNotesOf(LockView lock) {
        lock.brokenNotes().forEach(note -> add(lock.name(), note));
    }

    void add(LockName lock, Reply.Broken note) {
        synchronized (mutex) {
            reasons.put(new BrokenHold(lock, note.token()), note.reason());
            if (reasons.size() > CAPACITY) {
                reasons.remove(reasons.keySet().iterator().next());
            }
        }
    }

    /** Returns why a hold was broken; empty if this client does not know of a break. No I/O. */
    public Optional<String> reason(LockName lock, FencingToken token) {
        synchronized (mutex) {
            return Optional.ofNullable(reasons.get(new BrokenHold(lock, token.value())));
        }
    }
}
