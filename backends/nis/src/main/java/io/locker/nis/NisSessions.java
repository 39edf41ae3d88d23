package io.locker.nis;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.nis.rpc.Deadline;
import io.locker.spi.StoreSessions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Sessions as items of buckets. Each write of a bucket also removes the sessions there that this client has watched
 * expire. A heartbeat that came meanwhile makes that write fail, whether the map shows it yet or not. Opening a session
 * also removes those that have expired by their {@linkplain SessionStamps stamps}.
 *
 * <p>Only a write declares a session dead. A read could miss a heartbeat that the map does not show yet, whereas the
 * write fails in that case.
 */
final class NisSessions implements StoreSessions {
    private final BucketStore buckets;
    private final StalledHeartbeatDetector watch;
    /** One heartbeat at a time, or builds of the map pile up on the master. */
    private final ReentrantLock beating = new ReentrantLock(true);

    NisSessions(BucketStore buckets, StalledHeartbeatDetector watch) {
        this.buckets = buckets;
        this.watch = watch;
    }

    @Override
    public void open(NewSession session, WakeListener listener) {
        long timeToLive = TimeUnit.MICROSECONDS.convert(session.timeToLive());
        update(session.id(), buckets.deadline(), living -> {
            GecosBucket swept =
                    Uptime.read().map(now -> SessionStamps.sweep(living, now)).orElse(living);
            return Optional.of(withBeat(swept, session.id(), timeToLive));
        });
    }

    @Override
    public boolean beat(String session) {
        return beatInTurn(session, buckets.deadline());
    }

    @Override
    public boolean beat(String session, Duration timeout) {
        return beatInTurn(session, buckets.deadline(timeout));
    }

    private boolean beatInTurn(String session, Deadline deadline) {
        if (!deadline.time().take(deadline.atNanos(), beating)) {
            throw new BackendUnavailableException(
                    "The request timed out waiting for this client's other NIS heartbeats.", null);
        }
        try {
            return renew(session, deadline);
        } finally {
            beating.unlock();
        }
    }

    private boolean renew(String session, Deadline deadline) {
        return updateRepeatably(session, deadline, living -> {
            List<String> fields = living.items().get(session);
            if (fields == null) {
                return Optional.empty();
            }
            return Optional.of(
                    withBeat(living, session, Heartbeat.of(session, fields).timeToLiveMicros()));
        });
    }

    private static GecosBucket withBeat(GecosBucket bucket, String session, long timeToLiveMicros) {
        Heartbeat beat = new Heartbeat(session, timeToLiveMicros, bucket.version());
        return SessionStamps.fit(
                Uptime.read().map(now -> SessionStamps.stamp(bucket, beat, now)).orElseGet(() -> beat.writeTo(bucket)));
    }

    @Override
    public void close(String session) {
        updateRepeatably(session, buckets.deadline(), living -> Optional.of(living.without(Set.of(session))));
    }

    /** Even a session that is absent is declared dead only after a write, which proves that the map was up to date. */
    @Override
    public Set<String> bury(Set<String> suspects) {
        Deadline deadline = buckets.deadline();
        Set<String> dead = new HashSet<>();
        for (String suspect : suspects) {
            if (updateRepeatably(
                    suspect,
                    deadline,
                    living -> living.items().containsKey(suspect) ? Optional.empty() : Optional.of(living))) {
                dead.add(suspect);
            }
        }
        return dead;
    }

    @Override
    public Liveness observedLiveness(String session) {
        return watch.liveness(session);
    }

    @Override
    public boolean detectsExpiryOnFirstCheck() {
        return false;
    }

    /**
     * Removes the expired sessions from a session's bucket, and applies a change. Returns whether it wrote the bucket.
     */
    private boolean update(String session, Deadline deadline, Function<GecosBucket, Optional<GecosBucket>> change) {
        String account = NisAccounts.ofSession(session);
        return buckets.update(
                        account, deadline, bucket -> change.apply(bucket.without(Heartbeat.stalledIn(bucket, watch))))
                .written();
    }

    /**
     * Like {@code update}, for an idempotent change, whose unknown outcome is therefore reported as an ordinary
     * failure.
     */
    private boolean updateRepeatably(
            String session, Deadline deadline, Function<GecosBucket, Optional<GecosBucket>> change) {
        try {
            return update(session, deadline, change);
        } catch (OutcomeUnknownException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }
}
