package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.spi.ChangeFeed;
import io.locker.spi.StoreSessions;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sessions as keys. Each heartbeat rewrites the key, with the time to live in milliseconds and, if the store has a
 * clock, the latest time at which the lease can end. This class is thread-safe.
 *
 * <p>Without that time, a short-lived program would have to watch for a whole lease before it could take a dead
 * holder's lock.
 */
final class VersionedSessions implements StoreSessions {
    /** The version is null from a refused write until the next read. */
    private record Lease(long millis, @Nullable String version) {}

    private final StoreClient client;
    private final StoreTime time;
    private final LockRecords records;
    private final ReleaseWatch releases;
    private final SessionWatch watch;
    private final SessionEnds ends;
    private final Sweeper sweeper;
    private final Map<String, Lease> own = new ConcurrentHashMap<>();
    private final Map<String, ChangeFeed.Subscription> subscriptions = new ConcurrentHashMap<>();

    VersionedSessions(
            StoreClient client, StoreTime time, LockRecords records, FreeLocks freeLocks, ReleaseWatch releases) {
        this.client = client;
        this.time = time;
        this.records = records;
        this.releases = releases;
        watch = new SessionWatch(client, time);
        ends = new SessionEnds(client);
        sweeper = new Sweeper(client, time, watch, freeLocks, () -> !own.isEmpty());
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        Deadline deadline = client.newDeadline();
        long millis = session.timeToLive().plusNanos(999_999).toMillis();
        time.refresh(deadline);
        long sentAt = client.time().nanos();
        ValueHeader value = valueFor(millis);
        String version = client.put(new Put(Keys.ofSession(session.id()), null, value.encode(), Set.of()), deadline)
                .orElseThrow(() -> new BackendUnavailableException(
                        "The store already has a session with this id. session=" + session.id(), null));
        own.put(session.id(), new Lease(millis, version));
        correctAfterJump(session.id(), value, sentAt, deadline);
        FeedRelay relay = new FeedRelay(session.id(), records, client.time(), listener);
        client.store()
                .changeFeed()
                .ifPresent(feed -> subscriptions.put(session.id(), feed.subscribe(session.id(), relay)));
        releases.sessionOpened(session.id(), listener);
        sweeper.start();
    }

    private ValueHeader valueFor(long millis) {
        return new ValueHeader(millis, time.exists() ? time.latest() + millis * 1_000 : 0);
    }

    @Override
    public boolean beat(String session) {
        return beat(session, client.newDeadline());
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        return beat(session, new Deadline(client.timing(), timeout));
    }

    private boolean beat(String session, Deadline deadline) {
        long sentAt = client.time().nanos();
        ValueHeader value = renew(session, deadline);
        if (value == null) {
            forget(session);
            return false;
        }
        correctAfterJump(session, value, sentAt, deadline);
        releases.checkSoon();
        return true;
    }

    /**
     * Returns the value that was written, or null if the session is dead. If the time runs out, the next call continues
     * with what this one has learned, so each request of a slow store can have a whole timeout.
     */
    private @Nullable ValueHeader renew(String session, Deadline deadline) {
        String key = Keys.ofSession(session);
        Lease lease = own.get(session);
        while (true) {
            if (lease != null && lease.version != null) {
                ValueHeader value = valueFor(lease.millis);
                Optional<String> version = client.putRetryable(key, lease.version, value.encode(), deadline);
                if (version.isPresent()) {
                    own.replace(session, new Lease(lease.millis, version.get()));
                    return value;
                }
                own.replace(session, new Lease(lease.millis, null));
                deadline.backOff();
            }
            // A refusal does not prove death: an earlier heartbeat may have arrived without a response.
            long readAt = client.time().nanos();
            Item item = client.get(key, deadline).orElse(null);
            if (ends.prove(key, item, deadline)) {
                return null;
            }
            if (item == null) {
                lease = null;
                deadline.backOff();
            } else {
                lease = new Lease(ValueHeader.decode(item).first(), item.version());
                own.replace(session, lease);
                // A write whose response comes too late would make this version useless.
                deadline.requireTime(client.time().nanos() - readAt);
            }
        }
    }

    /**
     * The time in a value comes from an earlier response. If the server's clock has jumped forward since, the session
     * is renewed again, so that a jump endangers it for no longer than until its next heartbeat.
     */
    private void correctAfterJump(String session, ValueHeader written, long sentAt, Deadline deadline) {
        try {
            if (time.refreshSince(sentAt, deadline)) {
                long timeAtSend = time.earliest() - (client.time().nanos() - sentAt) / 1_000;
                if (timeAtSend + written.first() * 1_000 > written.second()) {
                    renew(session, deadline);
                }
            }
        } catch (LockException e) {
            // The heartbeat itself has succeeded, and the next one corrects the time.
        }
    }

    @Override
    public void close(String session) {
        Deadline deadline = client.newDeadline();
        String key = Keys.ofSession(session);
        Lease lease = forget(session);
        String version = lease == null ? null : lease.version;
        while (version == null || !client.delete(key, version, deadline)) {
            if (version != null) {
                deadline.backOff();
            }
            version = client.get(key, deadline).map(Item::version).orElse(null);
            if (version == null) {
                break;
            }
        }
        releases.check(deadline);
    }

    private @Nullable Lease forget(String session) {
        ChangeFeed.Subscription subscription = subscriptions.remove(session);
        if (subscription != null) {
            subscription.close();
        }
        releases.sessionEnded(session);
        watch.forget(Keys.ofSession(session));
        return own.remove(session);
    }

    @Override
    public Set<String> bury(Set<String> suspects) {
        Set<String> dead = watch.bury(suspects.stream().map(Keys::ofSession).toList(), client.newDeadline());
        return suspects.stream()
                .filter(session -> dead.contains(Keys.ofSession(session)))
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<Set<String>> findExpired(Set<String> suspects) {
        Deadline deadline = client.newDeadline();
        Set<String> expired = new TreeSet<>();
        for (String session : suspects) {
            long sentAt = client.time().nanos();
            Item item = client.get(Keys.ofSession(session), deadline).orElse(null);
            if (item == null || watch.hasExpired(item, sentAt, deadline)) {
                expired.add(session);
            }
        }
        return Optional.of(expired);
    }

    @Override
    public Liveness observedLiveness(String session) {
        return watch.liveness(Keys.ofSession(session));
    }

    @Override
    public boolean detectsExpiryOnFirstCheck() {
        return time.exists();
    }

    /** Ends the background work. Sessions that are still open expire. */
    void stop() {
        sweeper.close();
        Set.copyOf(own.keySet()).forEach(this::forget);
    }
}
