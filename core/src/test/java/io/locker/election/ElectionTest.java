package io.locker.election;

import static io.locker.election.ElectionScene.LEASE;
import static io.locker.election.ElectionScene.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.DistributedLock;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.Leader;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import io.locker.api.LeadershipEnd.Reason;
import io.locker.api.LockInfo;
import io.locker.api.Loss;
import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an election does as time passes. */
@Timeout(180)
class ElectionTest {
    private final ElectionScene scene = new ElectionScene();
    private final Locker client = scene.client();
    private final Election election = client.election("billing");

    @AfterEach
    void end() {
        scene.close();
    }

    private static Leadership lead(Candidate candidate) {
        await(candidate + " leads", () -> candidate.leadership().isPresent());
        return candidate.leadership().orElseThrow();
    }

    /** Joins, and waits for the body to begin: a lead that ends before that runs none. */
    private Candidate joinAndBegin(String name, Election.Body body) {
        CountDownLatch begun = new CountDownLatch(1);
        Candidate candidate = election.join(name, leadership -> {
            begun.countDown();
            body.lead(leadership);
        });
        await("the body of " + name + " runs", () -> begun.getCount() == 0);
        return candidate;
    }

    /** Like a file channel, it is closed by whoever interrupts its user. A real one then waits for the disk. */
    private static final class StalledChannel extends AbstractInterruptibleChannel {
        final CompletableFuture<Boolean> inUse = new CompletableFuture<>();
        final CompletableFuture<Thread> interrupter = new CompletableFuture<>();

        void use() throws IOException {
            begin();
            inUse.complete(true);
            interrupter.join();
            end(true);
        }

        @Override
        protected void implCloseChannel() {
            interrupter.complete(Thread.currentThread());
        }
    }

    @Test
    void aDedicatedThreadInterruptsALeaderThatLostItsLock() throws Exception {
        StalledChannel file = new StalledChannel();
        Candidate _ = joinAndBegin("a", leadership -> file.use());
        await("the body uses its file", file.inUse::isDone);
        scene.silence();

        scene.time.advance(LEASE);

        await("the body is interrupted", () -> {
            scene.time.advance(Duration.ofMillis(1));
            return file.interrupter.isDone();
        });
        assertThat(file.interrupter.join().getName()).startsWith("locker-loss");
    }

    @Test
    void aLeaderDetectsItsLossByItsOwnClockIfTheStoreIsSilent() throws Exception {
        CompletableFuture<LeadershipEnd> told = new CompletableFuture<>();
        Candidate candidate = joinAndBegin("a", leadership -> told.complete(leadership.awaitEnd()));
        Leadership leadership = lead(candidate);
        scene.silence();

        scene.time.advance(LEASE.dividedBy(2));
        assertThat(leadership.end()).isEmpty();
        scene.time.advance(LEASE.dividedBy(2));

        LeadershipEnd end = told.get(20, TimeUnit.SECONDS);
        assertThat(end.reason()).isEqualTo(Reason.LOST);
        assertThat(end.loss()).get().satisfies(loss -> {
            // If the clock jumps before the thread of the heartbeats has run, the client has seen a pause.
            assertThat(loss.reason()).isIn(Loss.Reason.BACKEND_DOWN, Loss.Reason.PAUSED);
            assertThat(loss.token()).isEqualTo(leadership.token());
        });
        assertThat(candidate.leadership()).isEmpty();
    }

    @Test
    void theOthersWaitForAsLongAsTheBodyOfAResignedLeaderRuns() throws Exception {
        CountDownLatch stubborn = new CountDownLatch(1);
        Candidate first = joinAndBegin("first", leadership -> awaitThroughInterrupts(stubborn));
        Leadership old = lead(first);
        Candidate second = election.join("second");
        await("the second waits", () -> election.waiting().equals(List.of("second")));

        old.resign();
        assertThat(first.leadership()).isEmpty();
        scene.pass(LEASE.multipliedBy(3));
        assertThat(second.leadership()).isEmpty();
        assertThat(old.hold().isValid()).isTrue();
        stubborn.countDown();

        assertThat(lead(second).token()).isGreaterThan(old.token());
        assertThat(old.hold().isValid()).isFalse();
        assertThatThrownBy(() -> old.publish("late")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void closeReturnsUnderAStubbornBodyWhileTheClockStandsStill() {
        CountDownLatch stubborn = new CountDownLatch(1);
        CountDownLatch begun = new CountDownLatch(1);
        Locker client = scene.client();
        client.election("stubborn").join("leader", _ -> {
            begun.countDown();
            awaitThroughInterrupts(stubborn);
        });
        await("the body runs", () -> begun.getCount() == 0);

        Thread closing = Thread.startVirtualThread(client::close);

        await("close has returned", () -> !closing.isAlive());
        stubborn.countDown();
    }

    private static void awaitThroughInterrupts(CountDownLatch latch) {
        while (latch.getCount() > 0) {
            try {
                latch.await();
            } catch (InterruptedException ignored) {
                // as a body does that must not be written so
            }
        }
    }

    /** The waiter stands for a candidate of an older release, which yields without checking, and is slow to return. */
    @Test
    void theOldLeaderWaitsForACandidateThatHasYielded() throws Exception {
        CountDownLatch goOn = new CountDownLatch(1);
        Candidate old = joinAndBegin("old", leadership -> {
            leadership.awaitEnd();
            goOn.await();
        });
        Candidate named = election.join("named");
        await("the successor waits", () -> election.waiting().size() == 1);
        CompletableFuture<Hold> turn = scene.client().lock("billing").update().acquireAsync();
        await("both wait", () -> election.waiting().size() == 2);
        assertThat(lead(old).handOver("named")).isTrue();
        scene.meanwhile(named::close);
        goOn.countDown();
        await("the waiter has its turn, and the old leader is back", () -> {
            scene.time.advance(Duration.ofMillis(5));
            return turn.isDone() && election.waiting().equals(List.of("old"));
        });

        turn.join().close();

        await("the old leader has yielded", () -> {
            scene.time.advance(Duration.ofMillis(1));
            LockInfo lock = client.lock("billing").inspect();
            return lock.isFree() && lock.waiters().isEmpty();
        });
        scene.pass(Duration.ofSeconds(10));
        assertThat(lead(election.join("returned")).end()).isEmpty();
    }

    @Test
    void aValueLastsForAsLongAsItsLeader() {
        Candidate candidate = election.join("a");
        lead(candidate).publish("here");

        scene.pass(Duration.ofHours(3));

        assertThat(election.leader()).get().extracting(Leader::value).isEqualTo("here");
        scene.meanwhile(candidate::close);
        assertThat(client.lock("billing").inspect().value()).isEmpty();
    }

    @Test
    void aValueDoesNotOutliveAnAbandonedElection() {
        Locker other = scene.client();
        lead(other.election("billing").join("a")).publish("here");

        scene.meanwhile(other::close);

        assertThat(election.leader()).isEmpty();
        assertThat(client.lock("billing").inspect().value()).isEmpty();
    }

    @Test
    void anOrdinaryHolderOfTheLockIsNotALeader() throws Exception {
        DistributedLock lock = client.lock("billing");
        try (Hold maintenance = lock.acquire()) {
            assertThat(election.leader()).isEmpty();
            election.join("a");
            await("the candidate waits", () -> election.waiting().equals(List.of("a")));
            for (String text : List.of("hello", "election/1 next 0\nb", "election/1 value 9999999999999999999\nb")) {
                maintenance.attach(text, Duration.ofDays(1));
            }
        }
        await("the candidate leads", () -> election.leader().isPresent());
        assertThat(election.leader())
                .get()
                .extracting(Leader::name, Leader::value)
                .containsExactly("a", "");
    }

    @Test
    void aLeadersHoldShowsItsTokenButCannotBeModified() {
        Candidate candidate = election.join("a");
        Leadership leadership = lead(candidate);
        Hold hold = leadership.hold();

        assertThat(hold.token()).isEqualTo(leadership.token());
        assertThat(hold.isValid()).isTrue();
        assertThatThrownBy(hold::tryUpgrade).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> hold.attach("", Duration.ZERO)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> leadership.publish("a".repeat(3_901))).isInstanceOf(IllegalArgumentException.class);
        leadership.publish("a".repeat(3_900));
        hold.close();

        assertThat(leadership.end()).get().extracting(LeadershipEnd::reason).isEqualTo(Reason.RESIGNED);
    }

    @Test
    void anObserverAsksOnceInEachInterval() {
        List<Optional<Leader>> told = new CopyOnWriteArrayList<>();
        Duration interval = client.capabilities().lookAgain();

        Election.Observation observation = election.observe(told::add);
        await("some looks", () -> {
            scene.time.advance(interval.dividedBy(10));
            return scene.looks.size() >= 6;
        });
        observation.close();

        for (int i = 1; i < scene.looks.size(); i++) {
            assertThat(scene.looks.get(i) - scene.looks.get(i - 1)).isGreaterThanOrEqualTo(interval.toNanos());
        }
        assertThat(told).containsExactly(Optional.empty());
    }

    @Test
    void anObserverPausesAfterARefusalAndThenRecovers() {
        List<Optional<Leader>> told = new CopyOnWriteArrayList<>();
        election.observe(told::add);
        await("the listener is called", () -> !told.isEmpty());

        assertThat(scene.refuseReadsFor(Duration.ofSeconds(8))).isLessThan(4);

        election.join("a");
        await("the leader is seen", () -> {
            scene.time.advance(Duration.ofMillis(20));
            return told.size() > 1;
        });
    }

    @Test
    void aNameThatIsTooLongIsRefusedAsTheCandidatesName() {
        assertThatThrownBy(() -> election.join("a".repeat(201), leadership -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("name of a candidate", "length=201");
    }

    @Test
    void anElectionCanHaveItsOwnLease() {
        Candidate candidate = election.withLease(Duration.ofSeconds(4)).join("a");

        assertThat(lead(candidate).hold().remaining()).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
        assertThat(lead(client.election("other").join("a")).hold().remaining()).isGreaterThan(LEASE.dividedBy(2));
    }

    @Test
    void aCandidateKeepsItsPlaceWhenTheWaitForLeadershipTimesOut() throws Exception {
        Leadership first = election.join("a")
                .awaitLeadership(Duration.ofSeconds(Long.MAX_VALUE))
                .orElseThrow();
        Candidate second = election.join("b");
        FutureTask<Optional<Leadership>> wait = new FutureTask<>(() -> second.awaitLeadership(Duration.ofMillis(100)));
        scene.meanwhile(wait);
        assertThat(wait.get()).isEmpty();

        first.resign();
        assertThat(second.awaitLeadership(LEASE)).isPresent();
        second.close();
        assertThat(second.awaitLeadership(LEASE)).isEmpty();
    }

    @Test
    void closingTheClientEndsAWaitForLeadership() throws Exception {
        lead(scene.client().election("billing").join("a"));
        Candidate second = election.join("b");
        FutureTask<Optional<Leadership>> wait = new FutureTask<>(() -> second.awaitLeadership(Duration.ofDays(1)));
        Thread waiter = DaemonThreads.start("waiter", wait);
        await("the thread waits", () -> waiter.getState() == Thread.State.WAITING);

        scene.meanwhile(client::close);

        assertThat(wait.get()).isEmpty();
    }
}
