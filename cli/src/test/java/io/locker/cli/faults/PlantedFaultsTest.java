package io.locker.cli.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.faults.Commands.Result;
import io.locker.cli.faults.Fault.Report;
import io.locker.cli.faults.Fault.Site;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants faults on real servers, and checks each tool that should report them. Sound set-ups must stay quiet. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class PlantedFaultsTest {
    private final Commands commands = new Commands();

    @AfterAll
    void close() {
        commands.close();
    }

    static Stream<Fault> faults() {
        return selected(Stream.of(
                // The databases that a client cannot use.
                UnfitDatabases.ROWS,
                // Jobs that fail, die or are overdue.
                TroubledJobs.ROWS));
    }

    /** {@code -Dtest.faults=TEXT} selects the rows with a text in their name. */
    private static Stream<Fault> selected(Stream<List<Fault>> tables) {
        return tables.flatMap(List::stream)
                .filter(fault -> fault.name().contains(System.getProperty("test.faults", "")));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void eachToolReportsAPlantedFaultButNotAHealthySetUp(Fault fault, @TempDir Path folder) throws Exception {
        Site site = new Site(commands, folder, new ArrayDeque<>());
        try {
            String address = fault.plant().in(site);
            fault.reports().forEach(report -> check(report, commands.run(address, report.command())));
        } finally {
            for (AutoCloseable resource : site.resources()) {
                resource.close();
            }
        }
    }

    static Stream<Fault> costlyFaults() {
        return selected(Stream.of(SeveralHosts.ROWS, UnfitDatabases.BROKER_ROWS));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("costlyFaults")
    void eachToolReportsAPlantedFaultOnClustersAndBrokers(Fault fault, @TempDir Path folder) throws Exception {
        eachToolReportsAPlantedFaultButNotAHealthySetUp(fault, folder);
    }

    private static void check(Report report, Result result) {
        if (report.quiet()) {
            assertThat(result.output()).as(report.command()).doesNotContainPattern(report.pattern());
        } else {
            assertThat(result.output()).as(report.command()).containsPattern(report.pattern());
        }
        assertThat(result.exitCode())
                .as("%s: %s", report.command(), result.output())
                .isEqualTo(report.exitCode());
    }
}
