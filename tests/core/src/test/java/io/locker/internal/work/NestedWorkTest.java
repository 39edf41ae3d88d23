package io.locker.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.Repetitions;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nests the kinds of work, ends one hold, and checks the rules of {@link WorkRunner}. A seed chooses the scene. */
class NestedWorkTest {

    @Test
    @Tag("scales")
    void workEndsWithItsHoldAndItsCallerLearnsWhy() {
        long first = Repetitions.firstSeed();
        for (long seed = first; seed < first + Repetitions.of(60, 300, 5_000); seed++) {
            WorkPlan plan = WorkPlan.of(seed);

            assertThat(new NestedWork(plan, null).play())
                    .as("%s; replay it with -Dlocker.sim.first=%d", plan, seed)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void aPlantedBugIsCaught(NestedWork.Rule broken) {
        Optional<WorkPlan> catching = LongStream.range(0, 2_000)
                .mapToObj(WorkPlan::of)
                .filter(plan -> plan.kinds().get(plan.victim()) == WorkPlan.Kind.RUN)
                .filter(plan -> new NestedWork(plan, broken).play().contains(broken))
                .findFirst();

        assertThat(catching).isPresent();
    }
}
