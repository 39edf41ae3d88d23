package io.locker.testsupport.outage;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Candidate;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LockInfo;
import io.locker.api.Loss;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The two clients that go through an outage. The first holds two locks and leads an election. The second waits for one
 * lock without a time limit and for the other with one, and is the next candidate. A backend without queues has no
 * elections, and its waiters poll.
 */
final class OutageClients implements AutoCloseable {
    private static final AcquireOptions LIMITED = within(Duration.ofMinutes(10));
    private static final int CALLERS = 6;
    private static final int CALLS = 5;

    private record ContendedLock(Hold hold, Future<Hold> waiter) {}

    private record Candidates(Candidate leader, Hold leadership, Candidate successor) {}

    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String prefix = UUID.randomUUID() + "-";
    private final Locker first;
    private final Locker second;
    private final List<ContendedLock> locks;
    private final Optional<Candidates> election;

    /** Returns when the backend has queued both waiters and the next candidate. */
    OutageClients(Supplier<Locker> opener) throws ExecutionException {
        try {
            first = open(opener);
            second = open(opener);
            // A wait without a time limit fails fast until its client has had a session.
            Await.get(second.lock(prefix + "first-use").acquireAsync(LIMITED)).close();
            locks = List.of(contend("unlimited", AcquireOptions.defaults()), contend("limited", LIMITED));
            boolean hasQueues = first.capabilities().has(Capability.FIFO);
            election = hasQueues ? Optional.of(elect()) : Optional.empty();
            if (hasQueues) {
                for (Hold hold : holds()) {
                    awaitState(
                            hold,
                            "the second client is queued",
                            lock -> !lock.waiters().isEmpty());
                }
            }
        } catch (ExecutionException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private Locker open(Supplier<Locker> opener) {
        Locker client = connect(opener);
        cleanup.push(client::close);
        return client;
    }

    /** Tries again because a cold client on a busy machine can need more than one request timeout. */
    static Locker connect(Supplier<Locker> opener) {
        List<Locker> opened = new ArrayList<>();
        awaitAnswer("the client connects", () -> opened.add(opener.get()));

        return opened.get(0);
    }

    private ContendedLock contend(String name, AcquireOptions options) throws ExecutionException {
        Hold hold = Await.get(first.lock(prefix + name).acquireAsync(LIMITED));
        return new ContendedLock(
                hold, threads.submit(() -> second.lock(prefix + name).acquire(options)));
    }

    private Candidates elect() {
        Candidate leader = join(first, "leader");
        return new Candidates(leader, awaitLeadership(leader), join(second, "successor"));
    }

    private Candidate join(Locker client, String name) {
        Candidate candidate = client.election(prefix + "election").join(name);
        cleanup.push(candidate::close);
        return candidate;
    }

    private static Hold awaitLeadership(Candidate candidate) {
        List<Leadership> seen = new ArrayList<>();
        Await.until(
                "the " + candidate.name() + " leads",
                () -> candidate.leadership().map(seen::add).isPresent());
        return seen.get(0).hold();
    }

    private List<Hold> holds() {
        return Stream.concat(
                        locks.stream().map(ContendedLock::hold),
                        election.stream().map(Candidates::leadership))
                .toList();
    }

    private void awaitState(Hold hold, String what, Predicate<LockInfo> condition) {
        awaitAnswer(
                what + ": " + hold.name(),
                () -> condition.test(first.lock(hold.name().value()).inspect()));
    }

    private static void awaitAnswer(String what, Supplier<Boolean> condition) {
        Deque<BackendUnavailableException> failures = new ArrayDeque<>();
        try {
            Await.until(what, () -> {
                try {
                    return condition.get();
                } catch (BackendUnavailableException e) {
                    failures.push(e);
                    return false;
                }
            });
        } catch (Await.OutOfTime e) {
            throw new Await.OutOfTime(String.valueOf(e.getMessage()), failures.peek());
        }
    }

    /** Makes both clients open more connections than they need afterwards, by calls from several threads. */
    void fillPools() throws ExecutionException {
        List<Future<?>> callers = new ArrayList<>();
        for (Locker client : List.of(first, second)) {
            for (int caller = 0; caller < CALLERS; caller++) {
                DistributedLock lock = client.lock(prefix + caller);
                callers.add(threads.submit(() -> inspectRepeatedly(lock)));
            }
        }
        for (Future<?> caller : callers) {
            Await.get(caller);
        }
    }

    private static void inspectRepeatedly(DistributedLock lock) {
        for (int call = 0; call < CALLS; call++) {
            awaitAnswer("an unused lock is free", () -> lock.inspect().isFree());
        }
    }

    /** Checks that after this time the first client still holds and leads, and the second still waits. */
    void assertUndisturbedAfter(Duration time) throws ExecutionException {
        // A lost hold never becomes valid again, and a wait never resumes, so one check at the end is enough.
        Await.letPass(time);
        boolean successorLeads = election.flatMap(
                        candidates -> candidates.successor().leadership())
                .isPresent();
        List<Future<Hold>> ended =
                locks.stream().map(ContendedLock::waiter).filter(Future::isDone).toList();
        holds().forEach(OutageClients::assertValid);
        assertThat(successorLeads).as("there are two leaders").isFalse();
        if (!ended.isEmpty()) {
            throw new AssertionError("A lock has two valid holders. name="
                    + Await.get(ended.get(0)).name());
        }
    }

    private static void assertValid(Hold hold) {
        if (!hold.isValid()) {
            Loss loss = Await.loss(hold);
            String message = "A hold did not survive the outage. " + loss.explain();
            throw loss.reason() == Loss.Reason.BROKEN
                    ? new AssertionError(message)
                    : new Await.OutOfTime(message, null);
        }
    }

    /** Waits until the first client reaches the backend, and finds its grants there. */
    void awaitGrantsOnBackend() {
        for (Hold hold : holds()) {
            awaitState(hold, "the backend has recorded the grant", lock -> {
                assertValid(hold);
                return lock.holders().stream().anyMatch(holder -> holder.token().equals(hold.token()));
            });
        }
    }

    /** Waits until the first client has been told that it lost its locks and its leadership. */
    void awaitLoss() {
        for (Hold hold : holds()) {
            Await.until("the holder learns of its loss: " + hold.name(), hold.lost()::isDone);
            assertThat(hold.isValid()).isFalse();
        }
    }

    /** Checks that the locks and the leadership pass to the second client, and the locks back, with rising tokens. */
    void assertHandOver() throws ExecutionException {
        locks.forEach(lock -> lock.hold().close());
        election.ifPresent(candidates -> candidates.leader().close());
        for (ContendedLock lock : locks) {
            String name = lock.hold().name().value();
            Await.until("the waiter gets the lock: " + name, lock.waiter()::isDone);
            Hold next = Await.get(lock.waiter());
            assertThat(next.token())
                    .as("the waiter's token for %s", name)
                    .isGreaterThan(lock.hold().token());
            next.close();
            try (Hold again = Await.get(first.lock(name).acquireAsync(LIMITED))) {
                assertThat(again.token()).as("the next token for %s", name).isGreaterThan(next.token());
            }
        }
        election.ifPresent(
                candidates -> assertThat(awaitLeadership(candidates.successor()).token())
                        .as("the successor's token")
                        .isGreaterThan(candidates.leadership().token()));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        cleanup.forEach(Runnable::run);
    }
}
