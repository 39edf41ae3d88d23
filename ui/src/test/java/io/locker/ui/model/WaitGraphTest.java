package io.locker.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WaitGraphTest {
    private final Rounds rounds = new Rounds();
    private final FakeSource source = rounds.source;

    private WaitGraph afterTwoReads() {
        rounds.next();
        return rounds.next().graph();
    }

    private static List<String> steps(Cycle cycle) {
        return cycle.edges().stream()
                .map(edge -> edge.from().session() + " " + edge.reason() + " "
                        + edge.to().session())
                .toList();
    }

    @Test
    void mutualWaitsAreAPossibleDeadlockOnceTwoReadsAgree() {
        source.set("x", "a", "b").set("y", "b", "c").set("z", "c", "a").set("tail", "a", "d");

        assertThat(rounds.next().graph().cycles()).isEmpty();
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

        List<Cycle> cycles = afterTwoReads().cycles();

        assertThat(cycles).singleElement().matches(Cycle::isLikelyDeadlock);
        assertThat(steps(cycles.get(0))).containsExactly("b2 HOLDS a", "a ENCLOSES a2", "a2 HOLDS b", "b ENCLOSES b2");
    }

    @Test
    void aRunThatWaitsForTheLockOfItsGrandparentIsACycle() {
        source.set("x", "outer", "inner:job [in middle]").set("y", "middle:job [in outer]");

        assertThat(steps(afterTwoReads().cycles().get(0)))
                .containsExactly("inner HOLDS outer", "outer ENCLOSES middle", "middle ENCLOSES inner");
    }

    @Test
    void independentCyclesAreAllFound() {
        source.set("x1", "a", "b").set("x2", "b", "a").set("y1", "c", "d").set("y2", "d", "c");

        assertThat(afterTwoReads().cycles()).hasSize(2);
    }

    @Test
    void chainsOwnThreadsAndDeadWaitersAreNoCycles() {
        source.set("chain-1", "a", "b").set("chain-2", "b", "c").set("threads", "d", "d");
        source.set("x", "e", "dead").set("y", "dead", "e");

        WaitGraph graph = afterTwoReads();

        assertThat(graph.edges()).hasSize(4);
        assertThat(graph.cycles()).isEmpty();
    }

    @Test
    void locksThatChangeHandsBetweenReadsAreNoCycle() {
        source.set("x", "a", "b").set("y", "b", "a");
        rounds.next();
        source.set("x", new FencingToken(2048), "a", "b");

        assertThat(rounds.next().graph().cycles()).isEmpty();
    }

    @Test
    void purposesThatEncloseEachOtherDoNotHangTheReader() {
        source.set("x", "a:job [in b]").set("y", "b:job [in a]").set("z", "c", "a:job [in b]");

        assertThat(afterTwoReads().cycles()).isEmpty();
    }
}
