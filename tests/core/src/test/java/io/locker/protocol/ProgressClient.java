package io.locker.protocol;

import static io.locker.protocol.ProgressWorld.MILLI;
import static io.locker.protocol.ProgressWorld.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.protocol.ProgressWorld.Bug;
import io.locker.protocol.ProgressWorld.Store;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testsupport.sim.world.SimThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A process with one caller, which drives the store protocol on its own simulated thread. */
final class ProgressClient implements WakeListener {
    private final ProgressWorld world;
    private final ProgressWorld.Link link;
    private final SimThreads time;
    private final StoreBackend backend;
    private final String session;
    private final StoreLockClient protocol;
    private CompletableFuture<Boolean> woken = new CompletableFuture<>();
    private long claims;
    private long holds;
    private long claimedAt;
    private boolean isOutsideQueue;
    private long longestMillisOutsideQueue;
    private boolean timedOut;
    private boolean hasFailed;
    private boolean trustedOldValue;

    ProgressClient(ProgressWorld world, ProgressWorld.Link link, StoreBackend backend, String session, Duration lease) {
        this.world = world;
        this.link = link;
        this.backend = backend;
        this.session = session;
        time = world.threads;
        StoreLockSettings settings = StoreLockSettings.of(
                        backend.capabilities().lookAgain().toNanos(), StateMachineLimits.defaults())
                .with(
                        world.bug == Bug.LOSER_NEVER_POSTS
                                ? backend.profile().withConflictingPosts()
                                : backend.profile());
        if (world.store == Store.POLLED && world.bug != Bug.POLLS_IGNORE_THE_QUEUE) {
            settings = settings.withoutWakeUps();
        }
        protocol = new StoreLockClient(NAME, settings, new LingerDeadlines(), new TokenFloor(false), time.nanos());
        backend.sessions().open(new NewSession(session, lease, ""), this);
    }

    /** Acquires the lock, works and releases it. Returns false if the wait ended first. */
    boolean use(Demand demand, long waitMillis, long workMillis) {
        boolean granted = acquire(demand, waitMillis);
        if (granted) {
            holds++;
            world.work(demand, workMillis);
            release();
        }
        return granted;
    }

    void release() {
        assertThat(trustedOldValue).as("a carried value has ended a hold").isFalse();
        protocol.want(new LockOperation.Release(new ClaimId(session, claims), 0), time.nanos());
        assertThat(drive()).isInstanceOf(ClaimUpdate.Released.class);
    }

    boolean acquire(Demand demand, long waitMillis) {
        ClaimId id = new ClaimId(session, ++claims);
        timedOut = false;
        claimedAt = time.nanos();
        isOutsideQueue = true;
        protocol.want(
                new LockOperation.Acquire(Claim.of(id, demand, ClaimOrigin.NONE), LockOperation.WaitMode.QUEUE),
                time.nanos());
        TimeSource.Timer timer = time.at(time.nanos() + waitMillis * MILLI, () -> {
            if (protocol.held().isEmpty()) {
                timedOut = true;
                protocol.want(new LockOperation.Withdraw(id, world.bug != Bug.LATE_GRANT_PASSED_ON), time.nanos());
                woken.complete(true);
            }
        });
        ClaimUpdate result = drive();
        timer.cancel();
        return result instanceof ClaimUpdate.Granted;
    }

    long holds() {
        return holds;
    }

    /** Returns the longest time for which a claim, including the present one, was neither queued nor granted. */
    long longestMillisOutsideQueue() {
        return Math.max(longestMillisOutsideQueue, isOutsideQueue ? (time.nanos() - claimedAt) / MILLI : 0);
    }

    /** Sends requests until the caller has the lock, or has another result and nothing more is due. */
    private ClaimUpdate drive() {
        ClaimUpdate result = null;
        while (true) {
            for (ClaimUpdate update : protocol.updates()) {
                longestMillisOutsideQueue = longestMillisOutsideQueue();
                isOutsideQueue &= update instanceof ClaimUpdate.Contended;
                if (!(update instanceof ClaimUpdate.Queued || update instanceof ClaimUpdate.Contended)) {
                    result = update;
                }
            }
            long now = time.nanos();
            boolean isDue = protocol.hasWork(now) && protocol.due(now) <= now;
            if (result != null && (result instanceof ClaimUpdate.Granted || !isDue)) {
                return result;
            }
            if (isDue) {
                Optional.ofNullable(protocol.next(now))
                        .ifPresent(request -> protocol.answer(send(request), time.nanos()));
            } else {
                woken = new CompletableFuture<>();
                time.await(protocol.due(now), woken);
            }
        }
    }

    private BackendResponse send(BackendRequest request) {
        try {
            if (hasFailed && world.bug == Bug.FAILURE_IS_FINAL) {
                throw new BackendUnavailableException("The connection is broken.", null);
            }
            return world.store.hasInbox() ? link.send(() -> apply(request)) : apply(request);
        } catch (BackendUnavailableException e) {
            hasFailed = true;
            return new BackendResponse.Failed(e);
        }
    }

    private BackendResponse apply(BackendRequest request) {
        if (request instanceof BackendRequest.Post post) {
            return new BackendResponse.CurrentRecord(backend.post(NAME, post.requests(), post.wake()));
        }
        if (request instanceof BackendRequest.Write write) {
            return new BackendResponse.Written(backend.compareAndSet(write.swap()));
        }
        if (request instanceof BackendRequest.FindDeadSessions check) {
            boolean skips = timedOut && world.bug == Bug.LEAVER_CHECKS_NOBODY;
            return new BackendResponse.DeadSessions(
                    skips ? Set.of() : backend.sessions().bury(check.suspects()));
        }
        return new BackendResponse.CurrentRecord(backend.read(NAME));
    }

    @Override
    public void wake(LockName name) {
        time.at(time.nanos() + link.wakeUpDelay(), this::gap);
    }

    @Override
    public void wake(LockName name, LockRecord written, boolean hasInbox) {
        if (world.store.carriesValues()) {
            take(new CarriedRecord(written, hasInbox));
        } else {
            wake(name);
        }
    }

    @Override
    public void wakeBeforeInbox(LockName name, LockRecord written) {
        boolean waits = world.bug != Bug.RELEASE_AWAITS_NO_CLAIM;
        take(new CarriedRecord(written, waits ? CarriedRecord.Inbox.FOLLOWS : CarriedRecord.Inbox.INCLUDED));
    }

    /** Nobody breaks a hold in this world, so a record that ends one is old. */
    private void take(CarriedRecord carried) {
        Set<ClaimId> held = protocol.held();
        protocol.wake(session, world.bug == Bug.OLD_VALUE_TRUSTED ? asNewest(carried) : carried, time.nanos());
        trustedOldValue |= !protocol.held().containsAll(held);
        woken.complete(true);
    }

    private CarriedRecord asNewest(CarriedRecord carried) {
        LockRecord old = carried.record();
        LockRecord last = protocol.decoded().record();
        long revision = Math.max(old.revision(), last.revision() + 1);
        long now = Math.max(old.now(), last.now());
        return new CarriedRecord(
                new LockRecord(revision, old.writtenAt(), old.document(), old.inbox(), now), carried.inbox());
    }

    @Override
    public void gap() {
        protocol.wake(session, time.nanos());
        woken.complete(true);
    }
}
