package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.Election;
import io.locker.api.LeadershipEnd;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActiveInstanceTest {
    private final MemoryTestStore testStore = new MemoryTestStore();
    private final Locker client = testStore.client();
    private final ActiveInstance instance = new ActiveInstance(client);

    @AfterEach
    void close() {
        testStore.close();
    }

    @Test
    void theLeaderWorksAndIsFoundUntilItsProgramIsStopped() {
        BlockingQueue<String> invoices = new LinkedBlockingQueue<>(List.of("1", "2"));
        List<String> sent = new CopyOnWriteArrayList<>();
        List<String> found = new CopyOnWriteArrayList<>();
        Election.Observation observation = instance.follow(found::add);

        FutureTask<Boolean> program = new FutureTask<>(() -> {
            instance.run("http://here", invoices, (invoice, hold) -> {
                hold.check();
                sent.add(invoice);
            });
            return true;
        });
        Thread main = new Thread(program);
        main.setDaemon(true);
        main.start();

        Await.until("the invoices are sent", () -> sent.equals(List.of("1", "2")));
        Await.until("the leader is found", () -> found.contains("http://here"));
        main.interrupt();
        Await.until("the program has ended", program::isDone);
        observation.close();
        assertThatThrownBy(program::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(client.election("billing").leader()).isEmpty();
    }

    @Test
    void aBodyThatOnlyStartsTheWorkGivesUpTheLead() {
        AtomicInteger started = new AtomicInteger();
        Candidate candidate = instance.joinWithoutWaiting(started::incrementAndGet);
        Await.until("the work has started", () -> started.get() > 0);

        Candidate other = testStore.client().election("billing").join("node-8");

        Await.until("the other one leads", () -> other.leadership().isPresent());
        assertThat(candidate.leadership()).isEmpty();
        candidate.close();
        other.close();
    }

    @Test
    void leadershipIsHandedOver() throws Exception {
        CompletableFuture<LeadershipEnd> stopped = new CompletableFuture<>();
        AtomicInteger started = new AtomicInteger();
        AtomicInteger cleaned = new AtomicInteger();
        Candidate candidate = instance.joinWith(started::incrementAndGet, stopped::complete);
        Await.until("it leads", () -> started.get() > 0);
        ActiveInstance.ifLeading(candidate, hold -> cleaned.incrementAndGet());
        assertThat(candidate.leadership().orElseThrow().handOver("node-8")).isFalse();
        Election election = testStore.client().election("billing");
        Candidate other = election.join("node-8");
        Await.until("the other one waits", () -> election.waiting().contains("node-8"));

        assertThat(ActiveInstance.handOver(candidate)).isTrue();

        Await.until("the other one leads", () -> other.leadership().isPresent());
        assertThat(Await.get(stopped).reason()).isEqualTo(LeadershipEnd.Reason.HANDED_OVER);
        ActiveInstance.ifLeading(candidate, hold -> cleaned.incrementAndGet());
        assertThat(cleaned).hasValue(1);
        assertThat(started).hasValue(1);
    }
}
