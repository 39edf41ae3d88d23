package io.locker.server.process;

import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/**
 * The server and the command of the last release, built once from Git's history in {@code target}.
 *
 * @param root the release's checkout
 */
record ReleasedBuild(Path root) {
    private static final String BUILD = """
            set -e
            mkdir -p "$2"
            git -C .. archive "$1" | tar -xf - -C "$2"
            cd "$2"
            ./mvnw -B -q -ntp -Dfast -DskipTests -pl cli,server -am package
            touch built
            """;

    /** Returns the build, or skips the test if the history lacks the release. */
    static ReleasedBuild last() throws IOException {
        String commit = Files.readString(Path.of("../tests/compatibility/last-release.txt"))
                .strip();
        Path root = Path.of("target", "released", commit).toAbsolutePath();
        if (Files.notExists(root.resolve("built"))) {
            int missing =
                    TestProcess.command("git", "cat-file", "-e", commit).run().exitCode();
            Assumptions.assumeTrue(missing == 0, "Git's history lacks the release. commit=" + commit);
            TestProcess.command("sh", "-c", BUILD, "build", commit, root.toString())
                    .run(Duration.ofMinutes(15))
                    .requireSuccess();
        }
        return new ReleasedBuild(root);
    }

    /** Returns the configuration of a node that runs this release. */
    LockerNodeLaunchConfig node(LockerNodeLaunchConfig node) {
        return node.withClassPath(root + "/server/target/classes:" + root + "/server/target/lib/*");
    }

    /** Starts this release's command. */
    TestProcess command(String... arguments) {
        List<String> command = ChildJvm.command(
                "-cp",
                root + "/cli/target/classes:" + root + "/cli/target/lib/*:" + root + "/cli/target/lib/locker/*",
                "io.locker.cli.Main");
        command.addAll(List.of(arguments));
        return TestProcess.command(command)
                .environment("XDG_STATE_HOME", root.resolve("state").toString())
                .start();
    }
}
