package io.locker.testsupport.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.contract.RunsOnEveryBackend;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testsupport.ContractVariant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ContractSelectionTest {
    private static final Map<String, String> PLAIN = Map.of();
    private static final Map<String, String> CI = Map.of("test.ci", "true");
    private static final String EVERYWHERE = RunsOnEveryBackend.TAG;
    private static final int COMMITS = 100;

    @ReducedInPlainBuild
    private static final class Whole {}

    @RunsReducedContract
    private static final class Reduced {}

    @RunsReducedContract
    @ContractVariant
    private static final class Variant {}

    private static ContractCase test(Class<?> suite, String part, String... tags) {
        return new ContractCase(suite, part, "works", Set.of(tags));
    }

    private static boolean runs(ContractCase test, Map<String, String> build) {
        Properties properties = new Properties();
        properties.putAll(build);
        return !ContractSelection.decide(test, properties).isDisabled();
    }

    private static boolean runsInFullTier(ContractCase test, int commit) {
        return runs(test, Map.of("test.ci", "true", "test.share", Integer.toString(commit)));
    }

    private static long commitsThatRun(ContractCase test) {
        return IntStream.range(0, COMMITS)
                .filter(commit -> runsInFullTier(test, commit))
                .count();
    }

    @Test
    void thePlainBuildLeavesOnlySharedCodeToCi() {
        assertThat(runs(test(Whole.class, "Lease"), PLAIN)).isFalse();
        assertThat(runs(test(Whole.class, "Lease"), CI)).isTrue();
        assertThat(runs(test(Whole.class, "Loss", EVERYWHERE), PLAIN)).isTrue();
        assertThat(runs(test(Whole.class, "Processes", RunsReducedContract.PROCESSES), PLAIN))
                .isTrue();
    }

    @Test
    void aNamedTestRunsInEverySuite() {
        for (Class<?> suite : List.of(Whole.class, Reduced.class, Variant.class)) {
            assertThat(runs(test(suite, "JucLock"), Map.of("test.named", "true")))
                    .isTrue();
        }
    }

    @Test
    void theFullTierRepeatsNothingOfCi() {
        assertThat(commitsThatRun(test(Whole.class, "Lease"))).isZero();
        assertThat(commitsThatRun(test(Reduced.class, "Loss", EVERYWHERE))).isZero();
    }

    @Test
    void theFullTierAlwaysRunsWhatOnlyThisBackendCanShow() {
        assertThat(commitsThatRun(test(Whole.class, "Scale", "slow"))).isEqualTo(COMMITS);
        assertThat(commitsThatRun(test(Variant.class, "Loss", "slow", EVERYWHERE)))
                .isEqualTo(COMMITS);
        assertThat(commitsThatRun(test(Reduced.class, "Hammer", "ci"))).isEqualTo(COMMITS);
        assertThat(commitsThatRun(test(Reduced.class, ""))).isEqualTo(COMMITS);
    }

    @Test
    void aVariantRunsNoTestOfSharedCode() {
        assertThat(commitsThatRun(test(Variant.class, "Lease", "slow"))).isZero();
    }

    @Test
    void aQuarterOfTheCommitsRunsATestOfSharedCode() {
        assertThat(commitsThatRun(test(Reduced.class, "Lease"))).isBetween(10L, 40L);
    }

    @Test
    void oneCommitRunsAQuarterOfTheTestsOfSharedCode() {
        assertThat(IntStream.range(0, 400)
                        .mapToObj(number -> new ContractCase(Reduced.class, "Lease", "test" + number, Set.of()))
                        .filter(test -> runsInFullTier(test, 7)))
                .hasSizeBetween(70, 130);
    }
}
