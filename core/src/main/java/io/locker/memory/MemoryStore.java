package io.locker.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Locks and sessions in memory. Times are microseconds of the callers' common clock. */
final class MemoryStore {
    private final String id = Long.toHexString(ThreadLocalRandom.current().nextLong());
    private final Object guard = new Object();

    @GuardedBy("guard")
    private final NavigableMap<String, Slot> slots = new TreeMap<>(MemoryStore::byCodePoints);

    @GuardedBy("guard")
    private final Map<String, Session> sessions = new TreeMap<>();

    @GuardedBy("guard")
    private long lastRevision;

    @GuardedBy("guard")
    private long lastEntry;

    String id() {
        return id;
    }

    /** The stored data of one lock. */
    private static final class Slot {
        private long revision;
        private long writtenAt;
        private @Nullable String document;
        private final List<InboxEntry> inbox = new ArrayList<>();
    }

    /** A live session. */
    private static final class Session {
        private final long timeToLive;
        private final WakeListener listener;
        private long expiresAt;

        Session(NewSession session, WakeListener listener) {
            timeToLive = session.timeToLive().toNanos() / 1_000;
            this.listener = listener;
        }
    }

    /** The order of names, which is that of their bytes in UTF-8. */
    private static int byCodePoints(String one, String other) {
        int common = Math.min(one.length(), other.length());
        for (int i = 0; i < common; i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return Integer.compare(one.codePointAt(i), other.codePointAt(i));
            }
        }
        return one.length() - other.length();
    }

    LockRecord read(LockName name, long now) {
        synchronized (guard) {
            return record(name, now);
        }
    }

    @GuardedBy("guard")
    private LockRecord record(LockName name, long now) {
        Slot slot = slots.get(name.value());
        return slot == null
                ? new LockRecord(0, 0, null, List.of(), now)
                : new LockRecord(slot.revision, slot.writtenAt, slot.document, slot.inbox, now);
    }

    LockRecord post(LockName name, List<String> requests, Set<String> wake, long now) {
        LockRecord record;
        List<WakeListener> listeners;
        synchronized (guard) {
            if (!requests.isEmpty()) {
                Slot slot = slots.computeIfAbsent(name.value(), absent -> new Slot());
                requests.forEach(request -> slot.inbox.add(new InboxEntry(Long.toString(++lastEntry), request)));
            }
            record = record(name, now);
            listeners = listeners(wake);
        }
        listeners.forEach(listener -> listener.wake(name));
        return record;
    }

    SwapResult compareAndSet(Swap swap, long now) {
        SwapResult result;
        List<WakeListener> listeners;
        synchronized (guard) {
            Slot slot = slots.computeIfAbsent(swap.name().value(), absent -> new Slot());
            boolean applied = slot.revision == swap.expected() && swap.taken().fits(slot.inbox);
            if (applied) {
                write(slot, swap, now);
            }
            if (slot.document == null && slot.inbox.isEmpty()) {
                slots.remove(swap.name().value());
            }
            result = new SwapResult(applied, record(swap.name(), now));
            listeners = applied ? listeners(swap.wake()) : List.of();
        }
        listeners.forEach(listener -> listener.wake(swap.name()));
        return result;
    }

    @GuardedBy("guard")
    private void write(Slot slot, Swap swap, long now) {
        Set<String> taken = new TreeSet<>(swap.taken().ids());
        slot.inbox.removeIf(entry -> taken.contains(entry.id()));
        slot.document = swap.document();
        lastRevision = Math.max(lastRevision + 1, now);
        slot.revision = swap.document() == null ? 0 : lastRevision;
        slot.writtenAt = swap.document() == null ? 0 : now;
    }

    @GuardedBy("guard")
    private List<WakeListener> listeners(Set<String> wake) {
        if (wake.isEmpty()) {
            return List.of();
        }
        List<WakeListener> listeners = new ArrayList<>();
        for (String id : wake.stream().sorted().toList()) {
            Session session = sessions.get(id);
            if (session != null) {
                listeners.add(session.listener);
            }
        }
        return listeners;
    }

    List<LockName> names(String prefix, String after, int limit) {
        synchronized (guard) {
            boolean skips = byCodePoints(after, prefix) >= 0;
            List<LockName> names = new ArrayList<>();
            for (String name : slots.tailMap(skips ? after : prefix, !skips).keySet()) {
                if (names.size() == limit || !name.startsWith(prefix)) {
                    break;
                }
                names.add(new LockName(name));
            }
            return List.copyOf(names);
        }
    }

    void open(NewSession session, WakeListener listener, long now) {
        synchronized (guard) {
            Session opened = new Session(session, listener);
            opened.expiresAt = now + opened.timeToLive;
            sessions.put(session.id(), opened);
        }
    }

    boolean beat(String id, long now) {
        synchronized (guard) {
            Session session = sessions.get(id);
            if (session == null || session.expiresAt <= now) {
                sessions.remove(id);
                return false;
            }
            session.expiresAt = now + session.timeToLive;
            return true;
        }
    }

    void end(String id) {
        synchronized (guard) {
            sessions.remove(id);
        }
    }

    Set<String> bury(Set<String> suspects, long now) {
        synchronized (guard) {
            Set<String> dead = new TreeSet<>();
            for (String suspect : suspects) {
                Session session = sessions.get(suspect);
                if (session == null || session.expiresAt <= now) {
                    sessions.remove(suspect);
                    dead.add(suspect);
                }
            }
            return dead;
        }
    }
}
