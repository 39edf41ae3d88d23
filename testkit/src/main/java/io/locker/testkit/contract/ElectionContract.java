package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.Candidate;
import io.locker.api.DistributedLock;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.Leader;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import io.locker.api.LeadershipEnd.Reason;
import io.locker.api.Loss;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess.Kind;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import io.locker.testkit.resource.MemoryFencedResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One leader at a time: who leads, how that ends, and who is told. */
abstract class ElectionContract extends ContractPart {

    @BeforeEach
    void needsAQueue() {
        fixture().requires(Capability.FIFO);
    }

    private Election electionOf(Client client) {
        return client.locker().election(fixture().name());
    }

    private Election election(String holder) {
        return electionOf(fixture().client(holder));
    }

    private static Leadership lead(Candidate candidate) {
        Await.until(candidate + " leads", () -> candidate.leadership().isPresent());
        return candidate.leadership().orElseThrow();
    }

    /** Joins, and waits for the body to begin: a lead that ends before that runs none. */
    private static Candidate joinAndBegin(Election election, String name, Election.Body body) {
        CountDownLatch begun = new CountDownLatch(1);
        Candidate candidate = election.join(name, leadership -> {
            begun.countDown();
            body.lead(leadership);
        });
        Await.until("the body of " + name + " runs", () -> begun.getCount() == 0);
        return candidate;
    }

    /** Joins behind those who wait already. */
    private static Candidate joinBehind(Election election, String name, int waitersBefore) {
        Candidate candidate = election.join(name);
        Await.until(name + " waits", () -> election.waiting().size() == waitersBefore + 1);
        return candidate;
    }

    @Test
    @RunsOnEveryBackend
    void othersCanTellAnElectionFromALockInUpdateMode() throws Exception {
        DistributedLock lock = fixture().client("ann").locker().lock(fixture().name());
        Hold plain = lock.update().acquire(AcquireOptions.defaults().purpose("reprice"));
        assertThat(lock.inspect().isElection()).isFalse();

        Candidate bob = joinBehind(election("bob"), "bob", 0);
        Await.until("the waiting candidate is seen", () -> lock.inspect().isElection());
        plain.close();
        lead(bob);

        assertThat(lock.inspect().isElection()).isTrue();
    }

    @Test
    @RunsOnEveryBackend
    void oneLeadsAtATimeAndTheLaterHasTheGreaterToken() throws Exception {
        MemoryFencedResource register = new MemoryFencedResource();
        CountDownLatch turns = new CountDownLatch(9);
        List<Candidate> candidates = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            candidates.add(election(name).join(name, leadership -> {
                register.access(leadership.token(), name, Kind.WRITE);
                turns.countDown();
                register.access(leadership.token(), name, Kind.LEAVE);
            }));
        }

        Await.until("each candidate has led several times", () -> turns.getCount() == 0);
        candidates.forEach(Candidate::close);

        assertThat(MutualExclusion.withoutOverlap(register.accesses())).isEmpty();
        assertThat(candidates).allMatch(Candidate::hasLeft);
        Election looks = election("looks");
        Await.until("nobody leads", () -> looks.leader().isEmpty()); // who left on its turn gives it back later
    }

    @Test
    @RunsOnEveryBackend
    void everybodySeesWhoLeadsAndWhatItPublishes() {
        Election election = election("a");
        Leadership leadership = lead(election.join("node-7"));
        Candidate next = joinBehind(election, "node-8", 0);
        Election elsewhere = election("looks");

        leadership.publish("http://10.0.0.7\n");

        assertThat(elsewhere.leader()).get().satisfies(leader -> {
            assertThat(leader.name()).isEqualTo("node-7");
            assertThat(leader.token()).isEqualTo(leadership.token());
            assertThat(leader.value()).isEqualTo("http://10.0.0.7\n");
        });
        assertThat(elsewhere.waiting()).containsExactly("node-8");
        leadership.resign();
        assertThat(lead(next).token()).isGreaterThan(leadership.token());
        assertThat(elsewhere.leader())
                .get()
                .extracting(Leader::name, Leader::value)
                .containsExactly("node-8", "");
    }

    @Test
    @RunsOnEveryBackend
    void aDeposedLeaderIsNotifiedAndItsValueIsDropped() throws Exception {
        fixture().requires(Fault.PAUSE);
        Client victim = fixture().client("victim", SHORT_LEASE);
        CompletableFuture<LeadershipEnd> told = new CompletableFuture<>();
        Candidate frozen = joinAndBegin(electionOf(victim), "frozen", mine -> told.complete(mine.awaitEnd()));
        Leadership lost = lead(frozen);
        lost.publish("here");
        Election election = election("b");
        Candidate next = joinBehind(election, "next", 0);

        victim.faults().pause();
        Leadership now = lead(next);

        assertThat(frozen.leadership()).isEmpty(); // by the clock: no timer has told it
        assertThat(election.leader())
                .get()
                .extracting(Leader::name, Leader::value)
                .containsExactly("next", "");
        victim.faults().resume();
        LeadershipEnd end = Await.get(told);
        assertThat(end.loss()).get().extracting(Loss::token).isEqualTo(lost.token());
        assertThat(now.token()).isGreaterThan(lost.token());
        assertThatThrownBy(() -> lost.publish("still here")).isInstanceOf(RuntimeException.class);
        Await.until(
                "the former leader is a candidate again",
                () -> election.waiting().contains("frozen"));
        now.resign();
        assertThat(lead(frozen).token()).isGreaterThan(now.token());
        next.close();
        frozen.close();
    }

    @Test
    void aCandidateWaitsThroughAnOutage() {
        fixture().requires(Fault.CUT_OFF);
        Candidate leads = election("a").join("leads");
        Leadership first = lead(leads);
        Client victim = fixture().client("victim", SHORT_LEASE);
        Candidate waits = joinBehind(electionOf(victim), "waits", 0);

        victim.faults().cutOff();
        fixture().letPass(SHORT_LEASE.plus(GRACE)); // its session is over, and its place in the queue with it
        victim.faults().reconnect();
        leads.close();

        assertThat(lead(waits).token()).isGreaterThan(first.token());
        waits.close();
    }

    @Test
    @RunsOnEveryBackend
    void theLeadIsHandedOverToTheNamedCandidate() {
        Election election = election("a");
        Leadership leadership = lead(election.join("a"));
        Candidate first = joinBehind(election, "first", 0);
        Candidate second = joinBehind(election("b"), "second", 1);

        assertThat(leadership.handOver("nobody")).isFalse();
        assertThat(leadership.end()).isEmpty();
        assertThat(leadership.handOver("second")).isTrue();

        assertThat(lead(second).token()).isGreaterThan(leadership.token());
        assertThat(first.leadership()).isEmpty();
        assertThat(leadership.end()).get().extracting(LeadershipEnd::reason).isEqualTo(Reason.HANDED_OVER);
        assertThat(leadership.handOver("first")).isFalse();
        assertThat(election.leader()).get().extracting(Leader::name).isEqualTo("second");
    }

    @Test
    void theNextInLineLeadsIfTheOneNamedHasLeft() {
        Election election = election("a");
        CountDownLatch goOn = new CountDownLatch(1);
        Candidate old = joinAndBegin(election, "a", mine -> {
            mine.awaitEnd();
            goOn.await();
        });
        Leadership leadership = lead(old);
        Candidate named = joinBehind(election, "named", 0);
        Candidate other = joinBehind(election("b"), "other", 1);

        assertThat(leadership.handOver("named")).isTrue();
        named.close();
        goOn.countDown();

        assertThat(lead(other).token()).isGreaterThan(leadership.token());
        Await.until("it is seen", () -> election.leader().map(Leader::name).equals(Optional.of("other")));
        other.close();
        assertThat(lead(old).token()).isGreaterThan(leadership.token());
    }

    @Test
    void aHandOverToACandidateThatHasLeftCostsNobodyItsTurn() {
        fixture().requires(Fault.SLOW_REPLIES);
        Election election = election("a");
        CountDownLatch goOn = new CountDownLatch(1);
        Candidate old = joinAndBegin(election, "old", mine -> {
            mine.awaitEnd();
            goOn.await();
        });
        Candidate named = joinBehind(election, "named", 0);
        Client slow = fixture().client("slow");
        Candidate next = joinBehind(electionOf(slow), "next", 1);
        Candidate last = joinBehind(election, "last", 2);
        slow.faults().delayReplies(Duration.ofMillis(300));

        assertThat(lead(old).handOver("named")).isTrue();
        named.close();
        Await.until("the successor has left", () -> election.waiting().size() == 2);
        goOn.countDown();

        Await.until(
                "somebody leads",
                () -> Stream.of(old, next, last)
                        .anyMatch(one -> one.leadership().isPresent()));
        assertThat(next.leadership()).isPresent();
        slow.faults().delayReplies(Duration.ZERO);
    }

    @Test
    void observersGetChangesInOrderIncludingTheLast() {
        Election election = election("a");
        List<Optional<Leader>> told = new CopyOnWriteArrayList<>();
        AtomicInteger failures = new AtomicInteger();
        Election.Observation observation = election("looks").observe(told::add);
        Election.Observation failing = election.observe(leader -> {
            failures.incrementAndGet();
            throw new IllegalStateException("planted");
        });
        Await.until("nobody leads yet", () -> told.size() == 1 && failures.get() == 1);

        Candidate candidate = election.join("a");
        for (int i = 1; i <= 5; i++) {
            lead(candidate).publish("value " + i);
        }
        Await.until("the last value is reported", () -> last(told).equals("value 5"));
        Await.until("a failed listener is notified again", () -> failures.get() >= 2);
        candidate.close();
        Await.until(
                "the end of the leadership is reported", () -> told.getLast().isEmpty());

        assertThat(told).first().isEqualTo(Optional.empty());
        assertThat(told.stream().flatMap(Optional::stream).map(Leader::value).filter(value -> !value.isEmpty()))
                .isSorted()
                .doesNotHaveDuplicates()
                .endsWith("value 5");
        observation.close();
        failing.close();
    }

    private static String last(List<Optional<Leader>> told) {
        return told.getLast().map(Leader::value).orElse("");
    }

    @Test
    void anInterruptedLeaderThatFailsRejoins() {
        Election election = election("a");
        List<Leadership> led = new CopyOnWriteArrayList<>();
        Candidate candidate = election.join("a", mine -> {
            led.add(mine);
            if (led.size() == 1) {
                throw new AssertionError("planted");
            }
            new CountDownLatch(1).await();
        });
        Await.until("the candidate leads after the failure", () -> led.size() == 2);

        led.get(1).resign();

        Await.until("the candidate leads after the interrupt", () -> led.size() == 3);
        assertThat(led.get(2).token()).isGreaterThan(led.get(1).token());
        candidate.close();
        assertThat(led.get(2).end()).get().extracting(LeadershipEnd::reason).isEqualTo(Reason.LEFT);
    }

    @Test
    void aCandidateMayLeaveAtAnyTime() throws Exception {
        Election election = election("a");
        election.join("at once").close();
        CompletableFuture<Candidate> itself = new CompletableFuture<>();
        Candidate leaves = election.join("by itself", mine -> Await.get(itself).close());
        itself.complete(leaves);
        Await.until("it has left", leaves::hasLeft);
        Candidate leads = election.join("a");
        lead(leads);
        Candidate waits = joinBehind(election, "a", 0); // a namesake in the same process is another candidate
        assertThat(waits.leadership()).isEmpty();

        waits.close();
        waits.close();
        Await.until(
                "the candidate's claim is withdrawn", () -> election.waiting().isEmpty());
        leads.close();

        assertThat(election.leader()).isEmpty();
        Hold free = take(fixture().client("b"));
        free.release();
    }

    @Test
    void aClosedClientLeadsNoMore() throws Exception {
        Client client = fixture().client("a");
        Election election = electionOf(client);
        CompletableFuture<LeadershipEnd> told = new CompletableFuture<>();
        Candidate leads = joinAndBegin(election, "leads", mine -> told.complete(mine.awaitEnd()));
        lead(leads);
        Candidate waits = joinBehind(election, "waits", 0);

        client.locker().close();

        assertThat(Await.get(told).loss()).get().extracting(Loss::reason).isEqualTo(Loss.Reason.CLOSED);
        Await.until("both have left", () -> leads.hasLeft() && waits.hasLeft());
        assertThat(waits.leadership()).isEmpty();
        waits.close();
    }

    @Test
    void breakingTheLockDeposesTheLeader() throws Exception {
        fixture().requires(Capability.PUSH); // else the old one hears of it later
        CompletableFuture<LeadershipEnd> told = new CompletableFuture<>();
        Election election = election("a");
        Candidate stuck = joinAndBegin(election, "stuck", mine -> told.complete(mine.awaitEnd()));
        Leadership deposed = lead(stuck);
        Candidate next = joinBehind(election("b"), "next", 0);

        lockOf(fixture().client("admin")).breakHolds("stuck");

        assertThat(lead(next).token()).isGreaterThan(deposed.token());
        assertThat(Await.get(told).loss()).get().extracting(Loss::reason).isEqualTo(Loss.Reason.BROKEN);
    }
}
