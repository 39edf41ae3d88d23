package io.locker.testsupport.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.sim.Simulation.Kind;
import io.locker.testsupport.sim.world.PlantedBug;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the simulation's commands in {@code docs/contribute/testing.md} work. */
@Tag("alone")
@Tag("ci")
final class SimulationPageTest {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Pattern COMMAND = Pattern.compile("(?m)^(java|\\./mvnw .* -pl tests/core) .*$");

    private final String page = sectionOfTheSimulation(read(ROOT.resolve("docs/contribute/testing.md")));
    private final String joined = page.replaceAll("\\\\\n +", "")
            .replace(
                    "$classes",
                    matches(Pattern.compile("(?m)^classes=(.*)$"), page, 1).get(0));

    private static String sectionOfTheSimulation(String text) {
        int start = text.indexOf("\n## The simulation\n");
        return text.substring(start, text.indexOf("\n## ", start + 1));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> matches(Pattern pattern, String text, int group) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult result) -> result.group(group))
                .toList();
    }

    @Test
    void thePageListsExactlyTheCommandsThatAreTested() {
        assertThat(matches(COMMAND, joined, 0))
                .containsExactlyInAnyOrder(replay(), WITH_BUG.replayCommand(), MORE, TRACE);
    }

    private static final String MAIN =
            "java -cp core/target/classes:testkit/target/classes:tests/support/target/classes"
                    + " io.locker.testsupport.sim.SimulationMain";
    private static final String MORE = MAIN + " 50000 200";
    private static final String TRACE = MAIN + " 4711";

    private static String replay() {
        return new Simulation(4711).replayCommand();
    }

    private static final Simulation WITH_BUG =
            new Simulation(Kind.HOST, 6, EnumSet.of(PlantedBug.REPLICA_APPLIES_TWICE));

    @Test
    void itsPlantedBugIsFound() {
        assertThat(WITH_BUG.run().isGood()).isFalse();
        assertThat(WITH_BUG.report()).contains("REPLICAS: ").endsWith(WITH_BUG.replayCommand());
    }

    @Test
    void aReportEndsWithTheCommandThatReplaysIt() {
        assertThat(new Simulation(4711).report()).endsWith(replay());
    }

    @Test
    void theCommandForMoreSeedsWorks() throws Exception {
        assertThat(outputOf(MORE)).contains("first=50000 seeds=200 ").contains(" bad=0 ");
    }

    @Test
    void theCommandForATraceWorks() throws Exception {
        Simulation simulation = new Simulation(4711);

        assertThat(outputOf(TRACE))
                .contains(simulation.replay().trace())
                .contains("hash=" + simulation.run().hash());
    }

    /** Runs a command of the page with the Java that runs this test. */
    private static String outputOf(String command) throws Exception {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.set(0, ChildJvm.java());
        words.replaceAll(word -> word.replace(':', File.pathSeparatorChar));
        words.add(1, "-XX:TieredStopAtLevel=1");
        return TestProcess.command(words)
                .directory(ROOT)
                .run(Duration.ofMinutes(10))
                .requireSuccess();
    }
}
