package io.locker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every rule of {@link ArchitectureRules} refuses what was planted to break it. */
class ArchitectureRulesTest {

    private static final String ROOT = "io.locker.canary";

    private static final JavaClasses PLANTED = new ClassFileImporter().importPackages(ROOT);

    private static final ArchitectureRules RULES = new ArchitectureRules(ROOT);

    static Stream<Arguments> canaries() {
        ArchRule plainData = RULES.machineUsesOnlyPlainData();
        ArchRule deterministic = RULES.machineIsDeterministic();
        return Stream.of(
                arguments("a room looks up", RULES.looksOnlyWhereItMay("api"), "api.ImportsUpward.cycle"),
                arguments("at a neighbour", RULES.looksOnlyWhereItMay("memory"), "memory.ImportsSibling"),
                arguments("at the root", RULES.looksOnlyWhereItMay("client"), "client.ImportsRoot"),
                arguments("cycle", RULES.isFreeOfCycles(), "Cycle detected"),
                arguments("files", plainData, "NondeterministicCode.files"),
                arguments("clock", deterministic, "NondeterministicCode.clock"),
                arguments("threads", deterministic, "NondeterministicCode.threads"),
                arguments("chance", deterministic, "NondeterministicCode.chance"),
                arguments("names", deterministic, "NondeterministicCode.names"),
                arguments("locale", deterministic, "NondeterministicCode.locale"),
                arguments("hash order", deterministic, "NondeterministicCode.hashOrder()"),
                arguments("by reference", deterministic, "NondeterministicCode.hashOrderByReference"),
                arguments("salted order", deterministic, "NondeterministicCode.saltedOrder"),
                arguments("collected order", deterministic, "NondeterministicCode.collectedOrder"),
                arguments("not final", RULES.classesAreFinalUnlessOpenOnPurpose(), "client.NonFinalClass"),
                arguments("thread local", RULES.nobodyUsesThreadLocals(), "client.NonFinalClass"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("canaries")
    void eachRuleDetectsAPlantedViolation(String subject, ArchRule rule, String expected) {
        assertThat(rule.evaluate(PLANTED).getFailureReport().getDetails())
                .as(subject)
                .anyMatch(line -> line.contains(expected));
    }

    @Test
    void anUnlistedPackageIsFound() {
        assertThat(PLANTED.stream().map(RULES::roomOf).distinct())
                .contains("unlisted")
                .anyMatch(room -> !room.isEmpty() && !ArchitectureRules.MAY_IMPORT.containsKey(room));
    }

    @Test
    void deterministicCodeIsAccepted() {
        assertThat(RULES.machineIsDeterministic()
                        .evaluate(PLANTED)
                        .getFailureReport()
                        .getDetails())
                .noneMatch(line -> line.contains("statemachine.DeterministicCode"));
    }
}
