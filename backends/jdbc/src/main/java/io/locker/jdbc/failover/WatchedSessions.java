package io.locker.jdbc.failover;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.StoreSessions;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.StoreSessions.WakeListener;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A client's sessions, whose leases decide the length of a {@link FailoverPause}, and whose heartbeats reveal one. */
final class WatchedSessions {
    private final FailoverPause pause;
    private final Map<String, Own> open = new ConcurrentHashMap<>();
    private volatile boolean suspectsChange;
    private volatile boolean haveKeptWatch;

    private record Own(Duration grantPause, WakeListener listener) {}

    WatchedSessions(FailoverPause pause) {
        this.pause = pause;
    }

    /** Returns the longest lease that counts, in microseconds. */
    long longestLease() {
        long longest = 0;
        for (Own own : open.values()) {
            longest = Math.max(longest, TimeUnit.MICROSECONDS.convert(own.grantPause));
        }
        return longest;
    }

    /** Returns whether a heartbeat has met another server. Until the comparison, heartbeats have no condition. */
    boolean suspectsChange() {
        return suspectsChange;
    }

    /** Returns whether some session has been open ever since the last comparison, so that heartbeats went on. */
    boolean haveKeptWatch() {
        return haveKeptWatch;
    }

    private void forget(String session) {
        open.remove(session);
        if (open.isEmpty()) {
            haveKeptWatch = false;
        }
    }

    /** After a change, a holder reads its locks again, and so learns whether the server has forgotten them. */
    void onCompared(boolean hasChanged) {
        suspectsChange = false;
        haveKeptWatch = !open.isEmpty();
        if (hasChanged) {
            open.values().forEach(own -> own.listener.dataLost());
        }
    }

    StoreSessions around(StoreSessions stored) {
        return new Forwarder(stored);
    }

    private boolean renew(String session, BooleanSupplier heartbeat) {
        boolean isAlive;
        try {
            isAlive = heartbeat.getAsBoolean();
        } catch (BackendUnavailableException failure) {
            if (!pause.isUnmetCondition(failure)) {
                throw failure;
            }
            suspectsChange = true;
            isAlive = heartbeat.getAsBoolean();
        }
        // The lease of a session that the server has forgotten counts in the comparison.
        Runnable forgetIfDead = isAlive ? () -> {} : () -> forget(session);
        if (suspectsChange) {
            // A heartbeat must not wait for other requests.
            DaemonThreads.start("locker-failover", () -> {
                pause.look();
                forgetIfDead.run();
            });
        } else {
            forgetIfDead.run();
        }
        return isAlive;
    }

    private final class Forwarder implements StoreSessions {
        private final StoreSessions stored;

        Forwarder(StoreSessions stored) {
            this.stored = stored;
        }

        @Override
        public void open(NewSession session, WakeListener listener) {
            stored.open(session, listener);
            open.put(session.id(), new Own(session.grantPause(), listener));
            if (!pause.knowsServer()) {
                pause.look(); // another client may hand a lock to this one, which then writes no grant itself
            }
        }

        @Override
        public boolean beat(String session) {
            return renew(session, () -> stored.beat(session));
        }

        @Override
        public boolean beat(String session, Duration timeout) {
            return renew(session, () -> stored.beat(session, timeout));
        }

        @Override
        public void close(String session) {
            forget(session);
            stored.close(session);
        }

        @Override
        public Set<String> bury(Set<String> suspects) {
            return stored.bury(suspects);
        }

        @Override
        public Optional<Set<String>> findExpired(Set<String> suspects) {
            return stored.findExpired(suspects);
        }
    }
}
