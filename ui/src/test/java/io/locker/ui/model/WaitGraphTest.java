package io.locker.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WaitGraphTest {
    private static final long SEED = 1;

    private final Rounds rounds = new Rounds();
    private final FakeSource source = rounds.source;

    private WaitGraph persisted() {
        return rounds.persisted().graph();
    }

    private static List<String> steps(Cycle cycle) {
        return cycle.edges().stream()
                .map(edge -> edge.from().session() + " " + edge.reason() + " "
                        + edge.to().session())
                .toList();
    }

    @Test
    void mutualWaitsAreAPossibleDeadlockAfterFiveSeconds() {
        source.set("x", "a", "b").set("y", "b", "c").set("z", "c", "a").set("tail", "a", "d");

        for (int second = 0; second < 5; second++) {
            assertThat(rounds.next().graph().cycles()).isEmpty();
        }
        WaitGraph graph = rounds.next().graph();

        assertThat(graph.cycles()).hasSize(1);
        assertThat(steps(graph.cycles().get(0))).containsExactly("b HOLDS a", "a HOLDS c", "c HOLDS b");
        assertThat(graph.cycles().get(0).isLikelyDeadlock()).isFalse();
        assertThat(graph.isInCycle(new LockName("x"))).isTrue();
        assertThat(graph.isInCycle(new LockName("tail"))).isFalse();
        assertThat(graph.edges()).extracting(graph::isInCycle).containsExactly(true, true, true, false);
    }

    @Test
    void nestedRunsThatWaitForEachOtherAreLikelyDeadlocked() {
        source.set("x", "a", "b2:job [in b]").set("y", "b", "a2:job [in a]");

        List<Cycle> cycles = persisted().cycles();

        assertThat(cycles).singleElement().matches(Cycle::isLikelyDeadlock);
        assertThat(steps(cycles.get(0))).containsExactly("b2 HOLDS a", "a ENCLOSES a2", "a2 HOLDS b", "b ENCLOSES b2");
    }

    @Test
    void aRunThatWaitsForTheLockOfItsGrandparentIsACycle() {
        source.set("x", "outer", "inner:job [in middle]").set("y", "middle:job [in outer]");

        assertThat(steps(persisted().cycles().get(0)))
                .containsExactly("inner HOLDS outer", "outer ENCLOSES middle", "middle ENCLOSES inner");
    }

    @Test
    void independentCyclesAreAllFound() {
        source.set("x1", "a", "b").set("x2", "b", "a").set("y1", "c", "d").set("y2", "d", "c");

        assertThat(persisted().cycles()).hasSize(2);
    }

    @Test
    void chainsSelfWaitsAndDeadWaitersAreNotReportedAsCycles() {
        source.set("chain-1", "a", "b").set("chain-2", "b", "c").set("threads", "d", "d");
        source.set("x", "e", "dead").set("y", "dead", "e");

        WaitGraph graph = persisted();

        assertThat(graph.edges()).hasSize(4);
        assertThat(graph.cycles()).isEmpty();
    }

    @Test
    void locksThatChangeHandsBetweenReadsDoNotFormACycle() {
        source.set("x", "a", "b").set("y", "b", "a");
        rounds.persisted();
        source.set("x", new FencingToken(2048), "a", "b");

        assertThat(rounds.next().graph().cycles()).isEmpty();
    }

    @Test
    void theSessionsOfAProgramAreOneClient() {
        source.set("x", "a.lease", "b").set("y", "b.lease", "a");

        Overview all = rounds.persisted();

        assertThat(all.graph().cycles()).hasSize(1);
        assertThat(steps(all.graph().cycles().get(0))).containsExactly("b HOLDS a.lease", "a HOLDS b.lease");
        assertThat(all.clients()).hasSize(2).allMatch(client -> all.graph().isInCycle(client.client()));
        View view = new View(source, all, null, 0, List.of());
        assertThat(all.clients().stream().filter(client -> new Search("A.LEASE").matches(client, view)))
                .hasSize(1);
    }

    @Test
    void programsThatShareANameAreToldApartByTheirSessions() {
        source.set("x", "web.1", "web.2").set("y", "web.2", "web.1");

        WaitGraph graph = persisted();

        assertThat(graph.cycles()).hasSize(1);
        assertThat(graph.selfWaits()).isEmpty();
    }

    @Test
    void moreWaitsBetweenTheSameProgramsDoNotAddACycle() {
        source.set("x", "a", "b", "b.2").set("y", "b", "a", "a.2");

        assertThat(persisted().cycles()).hasSize(1);
    }

    @Test
    void aProgramThatRetriesInNewSessionsStaysInItsCycle() {
        for (int second = 0; second < 5; second++) {
            source.set("x", "a.held", "b." + second).set("y", "b.held", "a." + second);
            rounds.next();
        }

        assertThat(rounds.next().graph().cycles()).hasSize(1);
    }

    @Test
    void aDeadPredecessorWithTheSameNameClosesNoCycle() {
        source.set("x", "a.dead", "b").set("y", "b", "a");

        Overview all = rounds.persisted();

        assertThat(all.graph().cycles()).isEmpty();
        assertThat(all.clients()).hasSize(3);
    }

    @Test
    void clientsWithOneNameThatWaitForEachOtherAreASelfWait() {
        source.set("x", "http.1", "http.2").set("y", "http.3", "http.4").set("z", "b", "b.2");

        assertThat(rounds.next().graph().selfWaits()).isEmpty();
        WaitGraph graph = persisted();

        assertThat(graph.cycles()).isEmpty();
        assertThat(graph.selfWaits())
                .containsExactly(new WaitGraph.SelfWait("host-http", List.of(new LockName("x"), new LockName("y"))));
    }

    @Test
    void aSemaphoreIsInACycleOnlyIfAllItsHoldersWait() {
        source.semaphore("pool", List.of("a", "working"), "b").set("y", "b", "a");
        assertThat(persisted().cycles()).isEmpty();

        source.set("y", "b", "a", "working");
        assertThat(persisted().isInCycle(new LockName("pool"))).isTrue();
    }

    @Test
    void programsThatTakeTurnsNeverFormACycle() {
        Random random = new Random(SEED);
        int[] left = new int[4];
        for (int second = 1; second <= 300; second++) {
            for (int lock = 0; lock < left.length; lock++) {
                if (left[lock]-- == 0) {
                    left[lock] = random.nextInt(5);
                    source.set("l" + lock, new FencingToken(1024L * second), "p" + random.nextInt(3), "p0", "p1", "p2");
                }
            }
            WaitGraph graph = rounds.next().graph();
            assertThat(graph.cycles()).as("seed=%d second=%d", SEED, second).isEmpty();
            assertThat(graph.selfWaits()).isEmpty();
        }
    }

    @Test
    void purposesThatEncloseEachOtherDoNotHangTheReader() {
        source.set("x", "a:job [in b]").set("y", "b:job [in a]").set("z", "c", "a:job [in b]");

        assertThat(persisted().cycles()).isEmpty();
    }
}
