package io.locker.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.api.LimitReachedException;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.TimeSource;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The live sessions of a client: in each backend that it uses, one for each lease in use. A session is closed after it
 * has had no new claim for a minute and has none left. On a log or a service, the session with the client's own lease
 * stays open until the client is suspended.
 */
public final class SessionPool {
    private static final int MAX_LEASES = 1_024;
    private static final long IDLE_CHECK_INTERVAL = 60_000_000_000L;
    private static final String DIGITS = "0123456789abcdefghijklmnopqrstuv";
    private static final int ID_LENGTH = 26;

    private final ClientContext client;
    private final Object guard = new Object();

    @GuardedBy("guard")
    private final Map<Use, SessionDriver> byUse = new LinkedHashMap<>();
    /** Lost sessions whose claims or backend may not know of the loss yet. Closing the client must end those too. */
    @GuardedBy("guard")
    private final List<SessionDriver> replaced = new ArrayList<>();

    private final OutageLogger outages;
    /** The sessions that were used since the last idle check. An acquire finds them here without the mutex. */
    private final Map<Use, SessionDriver> used = new ConcurrentHashMap<>();

    @GuardedBy("guard")
    private TimeSource.@Nullable Timer idleCheck;

    @GuardedBy("guard")
    private boolean closed;

    public SessionPool(ClientContext client) {
        this.client = client;
        outages = new OutageLogger(client);
    }

    /** What a session is used for. A key, so equality is written out as in {@code ClaimId}. */
    private record Use(BackendAdapter place, Duration lease, Duration grantPause) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Use use
                    && place.equals(use.place)
                    && lease.equals(use.lease)
                    && grantPause.equals(use.grantPause);
        }

        @Override
        public int hashCode() {
            return 31 * place.hashCode() + lease.hashCode();
        }
    }

    /**
     * Returns the live session for a lease and a backend, opening one if necessary; blocks for at most one request.
     *
     * @param grantPause how long the backend should grant nothing if it may have forgotten the session's holds
     */
    public SessionDriver open(BackendAdapter place, Duration lease, Duration grantPause) {
        Use use = new Use(place, lease, grantPause);
        SessionDriver session = used.get(use);
        if (session != null && session.isAlive()) {
            place.sessionOpened();
            return session;
        }
        session = find(use);
        boolean isNew = !session.isAlive();
        try {
            session.open();
            place.sessionOpened();
        } catch (BackendUnavailableException | LimitReachedException e) {
            remove(session, use);
            throw e;
        }
        if (isNew) {
            // The backend responds again. A close that still fails must not compete with the new heartbeats for ever.
            allSessions().stream().filter(old -> old.adapter().equals(place)).forEach(SessionDriver::finishClosing);
        }
        return session;
    }

    private SessionDriver find(Use use) {
        synchronized (guard) {
            if (closed) {
                throw new IllegalStateException("The client is closed.");
            }
            SessionDriver present = byUse.get(use);
            if (present != null && present.lossReason() == null && !present.isOver()) {
                return markUsed(use, present);
            }
            replaced.removeIf(SessionDriver::isLossSettled);
            for (Iterator<SessionDriver> each = byUse.values().iterator(); each.hasNext(); ) {
                if (retireIfOver(each.next())) {
                    each.remove();
                }
            }
            used.values().retainAll(byUse.values());
            List<Duration> leases = byUse.keySet().stream()
                    .filter(other -> other.place.equals(use.place))
                    .map(Use::lease)
                    .toList();
            if (leases.size() >= MAX_LEASES) {
                throw new LimitReachedException("A client can use at most " + MAX_LEASES
                        + " different leases at a time; round them to fewer values. asked=" + DurationText.of(use.lease)
                        + " used="
                        + leases.stream().limit(16).map(DurationText::of).toList());
            }
            NewSession asked = new NewSession(newId(), use.lease, client.holder(), use.grantPause);
            SessionDriver opened = new SessionDriver(client, use.place, asked, outages);
            byUse.put(use, opened);
            return markUsed(use, opened);
        }
    }

    @GuardedBy("guard")
    private SessionDriver markUsed(Use use, SessionDriver session) {
        used.put(use, session);
        if (closesWhenIdle(session)) {
            scheduleIdleCheck();
        }
        return session;
    }

    private boolean closesWhenIdle(SessionDriver session) {
        return session.adapter().suspendsWhenIdle() || !session.lease().equals(client.lease());
    }

    @GuardedBy("guard")
    private void scheduleIdleCheck() {
        if (idleCheck == null && !closed) {
            idleCheck = client.requestAfter(IDLE_CHECK_INTERVAL, () -> closeIdleSessions(this::closesWhenIdle));
        }
    }

    /** Closes the lost and the idle sessions, including those that would stay open on a log or a service. */
    public void closeAllIdleSessions() {
        allSessions().forEach(SessionDriver::stopClosing);
        closeIdleSessions(session -> true);
    }

    /** Closes the eligible sessions that have no claim, and were not used since the last check. */
    private void closeIdleSessions(Predicate<SessionDriver> eligible) {
        List<SessionDriver> candidates = sessions().stream()
                .filter(session -> eligible.test(session) && !session.isOver())
                .toList();
        List<SessionDriver> idle = new ArrayList<>(candidates);
        idle.removeIf(session -> session.adapter().hasClaimsOf(session));
        synchronized (guard) {
            idle.removeAll(Set.copyOf(used.values()));
            byUse.values().removeAll(idle);
            if (idleCheck != null) {
                idleCheck.cancel();
                idleCheck = null;
            }
            if (used.values().stream().anyMatch(this::closesWhenIdle) || idle.size() < candidates.size()) {
                scheduleIdleCheck();
            }
            used.clear();
        }
        for (SessionDriver session : idle) {
            session.closeIdle();
            session.adapter()
                    .sessionEnded(
                            session,
                            name -> new BackendUnavailableException(
                                    "The session was closed because it was idle; acquire again. name=" + name.value(),
                                    null));
        }
    }

    @GuardedBy("guard")
    private boolean retireIfOver(SessionDriver session) {
        if (session.lossReason() == null) {
            return session.isOver();
        }
        replaced.add(session);
        return true;
    }

    /** Returns an id of 130 random bits, so that no id is ever reused. */
    public static String newId() {
        StringBuilder id = new StringBuilder(ID_LENGTH);
        for (byte random : randomBytes()) {
            id.append(DIGITS.charAt(random & (DIGITS.length() - 1)));
        }
        return id.toString();
    }

    /** Reads the operating system's random source if possible, because Java's generator is slow to load. */
    private static byte[] randomBytes() {
        byte[] bytes = new byte[ID_LENGTH];
        try (InputStream system = new FileInputStream("/dev/urandom")) {
            if (system.readNBytes(bytes, 0, ID_LENGTH) == ID_LENGTH) {
                return bytes;
            }
        } catch (IOException e) {
            // A system without this file.
        }
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    private void remove(SessionDriver session, Use use) {
        synchronized (guard) {
            byUse.remove(use, session);
        }
    }

    /** Returns the most recently opened sessions. */
    public List<SessionDriver> sessions() {
        synchronized (guard) {
            return List.copyOf(byUse.values());
        }
    }

    public List<SessionDriver> close() {
        synchronized (guard) {
            closed = true;
            used.clear();
            if (idleCheck != null) {
                idleCheck.cancel();
            }
            return allSessions();
        }
    }

    private List<SessionDriver> allSessions() {
        synchronized (guard) {
            replaced.removeIf(SessionDriver::isLossSettled);
            return Stream.concat(replaced.stream(), byUse.values().stream()).toList();
        }
    }
}
