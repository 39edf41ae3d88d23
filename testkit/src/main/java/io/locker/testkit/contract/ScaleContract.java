package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.api.Ticket;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.CallCounts;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/** Many names, many waiters, many clients: what they cost, and that nothing of them stays. */
abstract class ScaleContract extends ContractPart {
    /** The client that stays starts threads when it needs them: for requests, heartbeats and callbacks. */
    private static final int MOST_OF_ONE_CLIENT = 6;

    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration FOR_ALL_NAMES = Duration.ofMinutes(14);
    private static final int CLIENTS = 100;
    private static final int MANY_WAITERS = 10_000;

    /** So many claims are all answered within the request timeout, even by a slow store. */
    private static final int AT_ONCE = 25;

    /** On a log or a change feed, the server has work for each client whenever any of them sends a heartbeat. */
    private static final Duration CROWD_LEASE = Duration.ofMinutes(10);

    /** A store lets one claim wait for each so many characters of its largest document. */
    private static final int CHARACTERS_PER_WAITER = 200;

    @BeforeEach
    void needsManyWrites() {
        fixture().requiresManyWrites();
    }

    @Test
    @Tag("crowd")
    @Timeout(240)
    @DetectsKnownFault("C5")
    void hundredClientsAtOnceQueueInFewRoundTrips(TestReporter reporter) throws Exception {
        fixture().requires(Fault.COUNTED_CALLS);
        Hold hold = take(fixture().client("holder", Duration.ofMinutes(1)));
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Client client = fixture()
                    .client(LockerOptions.defaults()
                            .withHolder("c" + i)
                            .withLease(CROWD_LEASE)
                            .withRequestTimeout(Await.SOON));
            take(client.lock(fixture().name() + "/warm/" + i)).release();
            clients.add(client);
        }
        CountDownLatch together = new CountDownLatch(1);
        List<CompletableFuture<Long>> trips = new ArrayList<>();
        List<CompletableFuture<Ticket>> tickets = new ArrayList<>();
        for (Client client : clients) {
            CompletableFuture<Ticket> ticket = new CompletableFuture<>();
            tickets.add(ticket);
            trips.add(fixture().start(() -> tripsUntilQueued(client, together, ticket)));
        }

        together.countDown();

        List<Long> counts = new ArrayList<>();
        for (CompletableFuture<Long> trip : trips) {
            counts.add(Await.get(trip, LONG));
        }
        counts.sort(Long::compare);
        reporter.publishEntry("round trips", counts.toString());
        // A write that is refused, a post, a look, and for some the write that settles the numbers of all.
        assertThat(counts.get(CLIENTS / 2)).as("round trips %s", counts).isLessThanOrEqualTo(4);
        List<CompletableFuture<Release>> turns = new ArrayList<>();
        for (CompletableFuture<Ticket> ticket : tickets) {
            turns.add(Await.get(ticket).onTurn().thenApply(Hold::release));
        }
        hold.release();
        for (CompletableFuture<Release> turn : turns) {
            assertThat(Await.get(turn)).isEqualTo(Release.RELEASED);
        }
    }

    private long tripsUntilQueued(Client client, CountDownLatch together, CompletableFuture<Ticket> ticket)
            throws InterruptedException {
        together.await();
        long begin = fixture().clock().nanos();
        CallCounts before = client.faults().calls();
        Ticket drawn = lockOf(client).takeTicket();
        CallCounts spent = client.faults().calls().since(before);
        long took = fixture().clock().nanos() - begin;
        ticket.complete(drawn);
        // If this thread was held up, the client has polled meanwhile: that is the cost of waiting, not of queuing.
        long polls = took / client.locker().capabilities().lookAgain().toNanos();
        return spent.roundTrips() - Math.min(polls, spent.reads());
    }

    @Test
    @DetectsKnownFault("U10")
    void tenThousandWaitersOfOneClientCostNoThreads() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        int threadsBefore = Thread.activeCount();
        AtomicInteger granted = new AtomicInteger();
        List<CompletableFuture<Integer>> turns = new ArrayList<>();
        int waiters = Math.min(MANY_WAITERS, client.locker().capabilities().maxDocument() / CHARACTERS_PER_WAITER);
        for (int i = 0; i < waiters; i++) {
            turns.add(lockOf(client).acquireAsync().thenApply(turn -> {
                turn.close();
                return granted.incrementAndGet();
            }));
        }

        assertThat(Thread.activeCount()).isLessThan(threadsBefore + 20);
        hold.release();

        Await.until(LONG, "all waiters were granted the lock", () -> granted.get() == waiters);
        assertThat(turns).allMatch(turn -> turn.isDone() && !turn.isCompletedExceptionally());
    }

    @Test
    @DetectsKnownFault("U15")
    void manyHoldsCostNoThreads() throws Exception {
        Client client = fixture().client("a");
        take(client).release();
        int threadsBefore = Thread.activeCount();
        List<Hold> holds = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            holds.add(client.lock(fixture().name() + "/" + i).tryAcquire().orElseThrow());
        }

        assertThat(Thread.activeCount()).isLessThan(threadsBefore + 20);
        assertThat(holds).allMatch(Hold::isValid);
        holds.forEach(Hold::close);
    }

    @Test
    @RunsOnEveryBackend
    @DetectsKnownFault({"H1", "U8", "I3"})
    void manyNamesLeaveNothing() throws Exception {
        takeAndForget(200, 1);
    }

    @Test
    @Tag("slow")
    @Timeout(900)
    @DetectsKnownFault({"H1", "U8"})
    void veryManyNamesLeaveNothing() throws Exception {
        // A versioned store needs several durable writes for each name, and cannot combine those of different threads.
        takeAndForget(fixture().isVersionedStore() ? 2_500 : 20_000, 8);
    }

    /** A server may answer with at most 1,000 names, whatever the limit of the request is. */
    @Test
    @Tag("ci")
    @RunsOnEveryBackend
    @Timeout(900)
    void aPageOfNamesIsShortOnlyIfItIsTheLast() throws Exception {
        Client client = fixture().client("a", CROWD_LEASE);
        String base = fixture().name() + "/";
        List<LockName> names = IntStream.range(1_000, 2_050)
                .mapToObj(number -> new LockName(base + number))
                .toList();
        List<CompletableFuture<Hold>> holds = new ArrayList<>();
        for (int from = 0; from < names.size(); from += AT_ONCE) {
            for (LockName name : names.subList(from, from + AT_ONCE)) {
                holds.add(client.lock(name.value()).acquireAsync());
            }
            Await.get(CompletableFuture.allOf(holds.toArray(CompletableFuture<?>[]::new)), LONG);
        }

        for (int limit : new int[] {1_000, 1_001, names.size()}) {
            assertThat(client.locker().names(base, "", limit)).isEqualTo(names.subList(0, limit));
        }
        assertThat(client.locker().names(base, "", Integer.MAX_VALUE)).isEqualTo(names);
        assertThat(client.locker().names(base, names.get(49).value(), 2_000))
                .isEqualTo(names.subList(50, names.size()));
        holds.forEach(hold -> hold.join().close());
    }

    private void takeAndForget(int names, int threads) throws Exception {
        Client client = fixture().client("a");
        List<CompletableFuture<Integer>> working = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            int first = thread;
            working.add(fixture().start(() -> {
                for (int i = first; i < names; i += threads) {
                    take(client.lock(fixture().name() + "/" + i)).release();
                }
                return first;
            }));
        }
        for (CompletableFuture<Integer> thread : working) {
            Await.get(thread, FOR_ALL_NAMES);
        }

        assertThat(client.locker().names(fixture().name(), "", 10)).isEmpty();
    }

    @Test
    @RunsOnEveryBackend
    @DetectsKnownFault("H2")
    void aClientCanCloseUnderLoad() throws Exception {
        for (int round = 0; round < 5; round++) {
            Client client = fixture().client("closes-" + round);
            Client other = fixture().client("other-" + round);
            Hold elsewhere = take(other.lock(fixture().name() + "/taken"));
            CompletableFuture<Hold> waiting =
                    client.lock(fixture().name() + "/taken").acquireAsync();
            CompletableFuture<Integer> busy = fixture().start(() -> takeUntilClosed(client));
            Await.until(
                    "one waits",
                    () -> !other.lock(fixture().name() + "/taken")
                            .inspect()
                            .waiters()
                            .isEmpty());

            client.locker().close();
            client.locker().close();

            assertThat(Await.get(busy)).isGreaterThanOrEqualTo(0);
            assertThatThrownBy(() -> Await.get(waiting)).hasCauseInstanceOf(BackendUnavailableException.class);
            assertThatThrownBy(() -> lockOf(client).tryAcquire()).isInstanceOf(IllegalStateException.class);
            elsewhere.release();
            take(other).release();
        }
    }

    private int takeUntilClosed(Client client) throws InterruptedException {
        int turns = 0;
        try {
            while (true) {
                Hold hold = take(client);
                turns++;
                hold.close();
            }
        } catch (BackendUnavailableException | IllegalStateException closed) {
            return turns;
        }
    }

    @Test
    @RunsOnEveryBackend
    @DetectsKnownFault("H2")
    void closedClientsLeaveNoThreads() throws Exception {
        Client stays = fixture().client("stays");
        take(stays).release();
        Set<Thread> before = threads();

        for (int i = 0; i < 10; i++) {
            Client client = fixture().client("leaves-" + i);
            take(client).release();
            client.locker().close();
        }

        Set<Thread> after = new HashSet<>();
        try {
            Await.until("the clients' threads have ended", () -> {
                after.clear();
                after.addAll(threads());
                return after.size() <= before.size() + MOST_OF_ONE_CLIENT;
            });
        } catch (AssertionError e) {
            after.removeAll(before);
            throw new AssertionError("Threads are left. since=" + after, e);
        }
    }

    private static Set<Thread> threads() {
        Thread[] threads = new Thread[2 * Thread.activeCount()];
        return new HashSet<>(Arrays.asList(threads).subList(0, Thread.enumerate(threads)));
    }
}
