package io.locker;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The core keeps to the rooms of {@link ArchitectureRules}. */
class ArchitectureTest {

    private static final String ROOT = "io.locker";

    private static final JavaClasses HOUSE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    private final ArchitectureRules architecture = new ArchitectureRules(ROOT);

    static Stream<String> rooms() {
        return ArchitectureRules.MAY_IMPORT.keySet().stream();
    }

    @Test
    void everyPackageIsInTheTable() {
        Set<String> built = HOUSE.stream()
                .map(architecture::roomOf)
                .filter(room -> !room.isEmpty())
                .collect(Collectors.toSet());
        Set<String> expected = new HashSet<>(ArchitectureRules.MAY_IMPORT.keySet());
        expected.removeAll(ArchitectureRules.STILL_EMPTY);
        assertThat(built).containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @MethodSource("rooms")
    void aPackageImportsOnlyWhatTheTableAllows(String room) {
        architecture.looksOnlyWhereItMay(room).check(HOUSE);
    }

    @Test
    void everyInternalClassIsInAPackageThatNamesItsJob() {
        assertThat(HOUSE.getPackage(ROOT + ".internal").getClasses()).isEmpty();
    }

    @Test
    void packagesAreFreeOfCycles() {
        architecture.isFreeOfCycles().check(HOUSE);
    }

    @Test
    void theStateMachineUsesOnlyPlainData() {
        architecture.machineUsesOnlyPlainData().check(HOUSE);
    }

    @Test
    void theStateMachineIsDeterministic() {
        architecture.machineIsDeterministic().check(HOUSE);
    }

    @Test
    void classesAreFinalUnlessOpenOnPurpose() {
        architecture.classesAreFinalUnlessOpenOnPurpose().check(HOUSE);
    }

    /** The options show their lease before there is a client, and a versioned store opens before its client. */
    @Test
    void onlyThePoliciesAskWhetherAClientIsUnderTest() {
        Set<String> asking = HOUSE.stream()
                .filter(type -> !architecture.roomOf(type).equals("versioned"))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(call -> call.getName().matches("followsRealTime|recoversFromOutages"))
                .map(call -> call.getOriginOwner().getSimpleName())
                .collect(Collectors.toSet());
        assertThat(asking).containsExactlyInAnyOrder("ClientPolicies", "LockerOptions");
    }

    @Test
    void nobodyUsesThreadLocals() {
        architecture.nobodyUsesThreadLocals().check(HOUSE);
    }
}
