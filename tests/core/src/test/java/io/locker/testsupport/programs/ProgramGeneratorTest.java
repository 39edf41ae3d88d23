package io.locker.testsupport.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.programs.Failure.Symptom;
import io.locker.testsupport.programs.Step.Extra;
import io.locker.testsupport.programs.Step.Kind;
import io.locker.testsupport.programs.Step.Wait;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The generated programs are correct and varied, and stay correct when they are shrunk. */
final class ProgramGeneratorTest {

    private static List<Program> programs() {
        Repertoire repertoire = new Repertoire(EnumSet.allOf(Feature.class), 8);
        return LongStream.range(0, 100)
                .mapToObj(seed -> ProgramGenerator.generate(seed, repertoire))
                .toList();
    }

    private static Stream<Step> steps(Program program) {
        return program.chains().stream().flatMap(chain -> chain.steps().stream());
    }

    private static boolean nestsANameOfAMultiLock(Program program) {
        List<String> names = steps(program)
                .filter(step -> step.kind() == Kind.ALL)
                .flatMap(step -> step.names().stream())
                .toList();
        return program.chains().stream()
                .filter(chain -> chain.steps().size() > 1)
                .flatMap(chain -> chain.steps().stream())
                .anyMatch(step -> step.names().stream().anyMatch(names::contains));
    }

    @Test
    void aSeedFixesTheProgram() {
        assertThat(programs()).isEqualTo(programs());
    }

    @Test
    void aThreadWaitsWithoutALimitOnlyForHigherNames() {
        assertThat(programs()).flatMap(Program::chains).allMatch(Chain::isInOrder);
        assertThat(Chain.of(Step.of(Kind.ALL, "0lock", "2lock"), Step.of(Kind.LOCK, "1lock"))
                        .isInOrder())
                .isFalse();
    }

    @Test
    void theNamesOfMultiLocksAreAlsoNested() {
        assertThat(programs()).anyMatch(ProgramGeneratorTest::nestsANameOfAMultiLock);
    }

    @Test
    void multiLocksHaveEachSizeAndAreRarelyLarge() {
        List<Step> steps = multiLocks();

        assertThat(steps).map(step -> step.names().size()).contains(1, 2, 65, 300);
        assertThat(steps).allSatisfy(step -> assertThat(step.names()).isSorted().doesNotHaveDuplicates());
        assertThat(steps).filteredOn(step -> step.names().size() >= 65).hasSizeLessThan(steps.size() / 10);
    }

    @Test
    void multiLocksAreAlsoAwaitedAsFuturesAndCancelled() {
        assertThat(multiLocks()).map(Step::waiting).contains(Wait.ASYNC, Wait.ASYNC_CANCEL);
    }

    private static List<Step> multiLocks() {
        return programs().stream()
                .flatMap(ProgramGeneratorTest::steps)
                .filter(step -> step.kind() == Kind.ALL)
                .toList();
    }

    @Test
    void shrinkingHalvesTheRowsThatAFailureNeeds() throws InterruptedException {
        Shrinker.Trial failsWithARow = program -> Optional.of(new Failure(program, Symptom.HANG, "", null))
                .filter(failure -> program.names().stream().anyMatch(Step::isRow));
        Program large = programs().stream()
                .filter(program -> program.names().size() >= 300)
                .findFirst()
                .orElseThrow();

        Failure shrunk = Shrinker.shrink(failsWithARow.run(large).orElseThrow(), failsWithARow, () -> true);

        assertThat(shrunk.program().names()).hasSize(1);
    }

    @Test
    void aHundredProgramsUseEveryKindOfStep() {
        List<Step> steps =
                programs().stream().flatMap(ProgramGeneratorTest::steps).toList();

        assertThat(steps).map(Step::kind).containsOnly(Kind.values());
        assertThat(steps).map(Step::waiting).containsOnly(Wait.values());
        assertThat(steps).flatMap(Step::extras).containsOnly(Extra.values());
    }

    @Test
    void shrinkingLeavesOnlyWhatTheFailureNeeds() throws InterruptedException {
        Shrinker.Trial failsOutOfOrder = program -> Optional.of(new Failure(program, Symptom.HANG, "", null))
                .filter(failure -> program.chains().stream().anyMatch(ProgramGeneratorTest::goesBackward));
        Program large = programs().stream()
                .filter(program -> program.chains().stream().anyMatch(ProgramGeneratorTest::goesBackward))
                .findFirst()
                .orElseThrow();

        Failure shrunk = Shrinker.shrink(failsOutOfOrder.run(large).orElseThrow(), failsOutOfOrder, () -> true);

        assertThat(shrunk.program().chains()).singleElement().satisfies(chain -> {
            assertThat(chain.steps()).hasSize(2).flatMap(Step::extras).isEmpty();
            assertThat(chain.isInOrder()).as("the last step has kept its limit").isTrue();
        });
    }

    private static boolean goesBackward(Chain chain) {
        List<String> names = chain.steps().stream().map(Step::name).toList();
        return !names.equals(names.stream().sorted().toList());
    }
}
