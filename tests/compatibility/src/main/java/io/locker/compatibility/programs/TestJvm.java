package io.locker.compatibility.programs;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.launcher.Launcher;

/** Runs a suite in a JVM that has the release's tests and today's jars, but none of the release's Locker. */
final class TestJvm {
    private static final long DEADLINE_MINUTES = 15;

    private final Release release;
    private final Suite suite;
    private final Checkout today;
    private final Path directory;

    TestJvm(Release release, Suite suite, Checkout today) {
        this.release = release;
        this.suite = suite;
        this.today = today;
        directory = release.directory().resolve(suite.name());
    }

    /** Runs the selected tests except the intended differences, and returns a description of each failure. */
    List<String> run(TestSelection selection, IntendedDifferences intended) throws IOException, InterruptedException {
        copyClasses(selection);
        String prefix = "test ";
        Files.write(directory.resolve(TestMain.INTENDED), intended.withPrefix(prefix));
        Files.write(directory.resolve(TestMain.LEFT_OUT), selection.leftOut().keySet());
        Path log = directory.resolve("output.log");
        Process process = new ProcessBuilder(command(selection))
                .directory(suite.directory().toFile()) // as under Maven, because a test may read its manual
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!process.waitFor(DEADLINE_MINUTES, TimeUnit.MINUTES)) {
            process.destroy();
        }
        if (process.waitFor() != 0) {
            return List.of("The tests did not finish. exit=" + process.exitValue() + " log=" + log);
        }
        Files.readAllLines(directory.resolve(TestMain.MATCHED)).forEach(test -> intended.lists(prefix + test));
        System.out.print(Files.readString(directory.resolve(TestMain.SUMMARY)).indent(10));
        List<String> failures = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve(TestMain.FAILURES))) {
            failures.add(prefix + line.replace("\t", "\n    "));
        }
        return failures;
    }

    private void copyClasses(TestSelection selection) throws IOException {
        for (String type : selection.types()) {
            for (Path file : release.classFiles(type)) {
                Path copy =
                        directory.resolve("classes").resolve(release.classes().relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private List<String> command(TestSelection selection) throws IOException {
        List<Path> own = new ArrayList<>(suite.roots("resources"));
        own.add(directory.resolve("classes"));
        own.add(locationOf(TestMain.class));
        own.add(locationOf(Launcher.class));
        Stream<Path> jars = today.testClassPath(suite.module()).stream()
                .filter(jar -> jar.getFileName().toString().matches(suite.libraries()));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=200m",
                "-XX:MetaspaceSize=256m",
                "-XX:+UseSerialGC",
                // As under Maven. A starting application would remove the log handlers of the tests beside it.
                "-Dorg.springframework.boot.logging.LoggingSystem=none",
                "-D" + TestMain.DIRECTORY + "=" + directory,
                "-cp",
                Checkout.join(Stream.concat(own.stream(), jars)),
                TestMain.class.getName()));
        command.addAll(selection.classes());
        return command;
    }

    private static Path locationOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
