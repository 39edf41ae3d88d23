package io.locker.rabbitmq;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.failure.Backoff;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A log in a stream of RabbitMQ. The index of an entry is its offset in the stream plus one, so indexes have gaps where
 * the stream has messages that are not entries.
 *
 * <p>A lost connection is not recovered: pending requests fail, followers are notified, and the next call opens a new
 * connection, subject to a back-off after failed attempts.
 *
 * <p>RabbitMQ does not report the end of a stream, and lets a consumer wait beyond it. So a client finds the end by
 * appending an empty <i>probe</i>.
 *
 * <p>Entries have no epochs: AMQP does not show a loss of entries, and an epoch that clients write would come too late
 * for entries in flight.
 *
 * <p>One stream holds both the entries and the snapshots. That fixes their order, and the operator has only one object
 * to create and grant rights on. With a super stream, a client would need separate sessions in each of its streams.
 */
final class RabbitBackend implements LogBackend {
    /** Short, because it also delays heartbeats. The client has a longer back-off of its own. */
    private static final Backoff BACKOFF = Backoff.ofMillis(50, 200);

    /** The search for a snapshot reads about this many messages. */
    private static final long MAX_RESUME_DISTANCE = 12_000;

    private static final Capabilities CAPABILITIES = Capabilities.ofMachine(Set.of(Capability.DURABLE));

    private final RabbitConnector network;
    private final TimeSource time;
    private final long timeout;
    private final ReentrantLock connecting = new ReentrantLock();
    private final AtomicReference<@Nullable RabbitSnapshots> unfinishedSearch = new AtomicReference<>();
    private volatile @Nullable RabbitLogConnection link;
    private volatile boolean searching;
    private volatile boolean closed;

    @GuardedBy("connecting")
    private long lastMade;

    @GuardedBy("connecting")
    private int failures;

    @GuardedBy("connecting")
    private long notBefore;

    @GuardedBy("connecting")
    private @Nullable LockException lastFailure;

    private RabbitBackend(RabbitAddress location, Duration requestTimeout, TimeSource time, boolean mayCreate) {
        network = new RabbitConnector(location, requestTimeout, time, mayCreate);
        this.time = time;
        timeout = requestTimeout.toNanos();
    }

    /** Opens the backend and its first connection. */
    static RabbitBackend open(RabbitAddress location, Duration requestTimeout, TimeSource time, boolean mayCreate) {
        RabbitBackend backend = new RabbitBackend(location, requestTimeout, time, mayCreate);
        try {
            backend.link(backend.deadline());
            return backend;
        } catch (RuntimeException | Error e) {
            backend.close();
            throw e;
        }
    }

    private long deadline() {
        return time.nanos() + timeout;
    }

    private RabbitLogConnection link(long deadline) {
        RabbitLogConnection present = link;
        if (present != null && present.isAlive() && !closed) {
            return present;
        }
        if (!time.take(deadline, connecting)) {
            throw new BackendUnavailableException("RabbitMQ could not be reached in time. " + shown(), null);
        }
        try {
            return connected(deadline);
        } finally {
            connecting.unlock();
        }
    }

    @GuardedBy("connecting")
    private RabbitLogConnection connected(long deadline) {
        if (closed) {
            throw new BackendUnavailableException("The RabbitMQ client is closed.", null);
        }
        RabbitLogConnection present = link;
        if (present != null && present.isAlive()) {
            return present;
        }
        LockException before = lastFailure;
        if (before != null && notBefore - time.nanos() > 0) {
            throw new BackendUnavailableException(String.valueOf(before.getMessage()), before);
        }
        long started = time.nanos();
        try {
            RabbitLogConnection made = RabbitLogConnection.open(network, lastMade, deadline);
            lastMade = Math.max(lastMade, made.logCreatedAt());
            link = made;
            failures = 0;
            lastFailure = null;
            return made;
        } catch (LockException e) {
            failures++;
            notBefore = started + BACKOFF.delay(failures);
            lastFailure = e;
            throw e;
        }
    }

    private String shown() {
        return network.location().shown();
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public long append(String entry) {
        long deadline = deadline();
        return link(deadline).append(Kind.ENTRY, entry, deadline) + 1;
    }

    @Override
    public Subscription follow(long from, Follower follower) {
        if (from < 1) {
            throw new BackendUnavailableException("The log has no such entry. index=" + from + " first=1", null);
        }
        long deadline = deadline();
        RabbitLogConnection present = link(deadline);
        try {
            long end = from - 1 <= present.highest() ? from : present.append(Kind.PROBE, "", deadline) + 1;
            return RabbitSubscription.begin(present, from - 1, end, follower);
        } catch (IOException | ShutdownSignalException e) {
            throw failed(e);
        }
    }

    private LockException failed(Exception failure) {
        LockException refused = RabbitErrors.refused(failure, network.location());
        return refused == null ? RabbitErrors.ended(failure) : refused;
    }

    @Override
    public void save(Snapshot snapshot) {
        RabbitLogConnection present = link(deadline());
        List<String> parts = RabbitSnapshots.parts(snapshot.text());
        if (snapshot.text().length() > present.maxBytes() / 3) {
            throw BackendUnavailableException.lasting(
                    "The snapshot is too large for this stream to retain; re-create the stream with a larger maxBytes."
                            + " characters="
                            + snapshot.text().length() + " maxBytes="
                            + present.maxBytes() + ' ' + shown(),
                    null);
        }
        present.appendParts(snapshot.index(), parts);
    }

    @Override
    public Optional<Snapshot> newest() {
        long deadline = deadline();
        RabbitLogConnection present = link(deadline);
        RabbitSnapshots last = unfinishedSearch.getAndSet(null);
        RabbitSnapshots search = last != null && last.goesOnAt(present) ? last : new RabbitSnapshots(present);
        try {
            long end = present.append(Kind.PROBE, "", deadline);
            searching = true;
            return search.newest(end, deadline);
        } catch (IOException | ShutdownSignalException e) {
            throw failed(e);
        } finally {
            searching = search.goesOnAt(present);
            if (searching) {
                unfinishedSearch.set(search);
            }
        }
    }

    @Override
    public boolean isLoadingSnapshot() {
        return searching;
    }

    @Override
    public boolean canResumeAt(long index) {
        RabbitLogConnection present = link(deadline());
        long behind = present.highest() + 1 - index;
        return behind >= 0 && behind <= MAX_RESUME_DISTANCE && present.first() < index;
    }

    @Override
    public void discardSilentConnections(Duration silence) {
        RabbitLogConnection present = link;
        if (present != null && present.isAlive()) {
            present.failIfSilent(silence.toNanos());
        } else {
            network.abortIfSilent(silence.toNanos());
        }
    }

    @Override
    public long madeAt() {
        return link(deadline()).logCreatedAt();
    }

    @Override
    public void suspend() {
        RabbitLogConnection present = link;
        if (present != null) {
            present.fail(new BackendUnavailableException("The RabbitMQ client was suspended.", null));
        }
    }

    @Override
    public void close() {
        closed = true;
        connecting.lock();
        try {
            RabbitLogConnection present = link;
            if (present != null) {
                present.close();
            }
        } finally {
            connecting.unlock();
        }
    }
}
