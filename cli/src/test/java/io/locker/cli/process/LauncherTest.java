package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.util.LibraryLoaderUtil;

/** The script that starts the command. */
@Tag("ci")
@Tag("each-java")
final class LauncherTest extends CommandTest {
    private TestProcess launch(Path launcher, Map<String, String> environment, String... words) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(words));
        return start(command, environment, Redirect.PIPE);
    }

    private Path launcher() {
        return Installation.shared().directory().resolve("locker");
    }

    @Nested
    class TheCache {
        private Path cache() {
            return file("cache");
        }

        private Path archive() throws IOException {
            try (Stream<Path> files = Files.walk(cache())) {
                return files.filter(file -> file.endsWith("file/classes"))
                        .findFirst()
                        .orElseThrow();
            }
        }

        /** The launcher takes what another has made for the same jar and the same JDK. */
        private void copyFromTheOthers() throws IOException {
            Path from = Installation.FILE_CACHE;
            Path to = Files.createDirectories(
                    cache().resolve(Installation.shared().cache().relativize(from)));
            try (Stream<Path> files = Files.list(from)) {
                for (Path file : files.toList()) {
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
            }
            // The list of sizes names its files, and the launcher fills a cache anew whose list does not fit.
            Path sizes = to.resolve("sizes");
            Files.writeString(sizes, Files.readString(sizes).replace(from.toString(), to.toString()));
        }

        private void assertRuns() {
            assertRunsWith("");
        }

        private void assertRunsWith(String options) {
            Map<String, String> variables =
                    Map.of("XDG_CACHE_HOME", cache().toString(), "LOCKER_JAVA_OPTIONS", options);
            TestProcess run = launch(launcher(), variables, "run", "a", "--", "echo", "ran");
            assertThat(run.exitCode(FILLS_CACHE)).as(run.err()).isZero();
            assertThat(run.out()).isEqualTo("ran\n");
            assertThat(run.err()).isEmpty();
        }

        @Test
        void isFilledByTheFirstStart() throws IOException {
            assertRuns();
            assertThat(archive()).isNotEmptyFile();
            FileTime made = Files.getLastModifiedTime(archive());
            assertRuns();
            assertThat(Files.getLastModifiedTime(archive())).isEqualTo(made);
            try (Stream<Path> files = Files.list(archive().getParent())) {
                assertThat(files.filter(Files::isDirectory)).isEmpty();
            }
            assertThat(archive().resolveSibling(LibraryLoaderUtil.getNativeLibName()))
                    .isExecutable();
            try (Stream<Path> kinds = Files.list(archive().resolve("../..").normalize())) {
                assertThat(kinds.map(Path::getFileName))
                        .as("what only Redis or RabbitMQ needs")
                        .containsExactly(Path.of("file"));
            }
        }

        @Test
        void isUsedOnlyIfItIsValid() throws IOException {
            copyFromTheOthers();
            byte[] good = Files.readAllBytes(archive());
            Path archive = archive();
            byte[] gap = good.clone();
            Arrays.fill(gap, good.length / 4, good.length / 2, (byte) 0);
            byte[] garbage = new byte[good.length];
            Arrays.fill(garbage, (byte) 'x');
            for (byte[] bytes : List.of(gap, garbage, Arrays.copyOf(good, good.length / 2))) {
                Files.delete(archive);
                Files.write(archive, bytes);
                assertRuns();
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"-Xshare:off", "-Xshare:auto", "-XX:SharedArchiveFile=missing"})
        void isLeftOutIfJavaRefusesItBesideAnOption(String option) throws IOException {
            copyFromTheOthers();
            assertRunsWith(option);
        }

        /** Such code crashes an older processor that shares the cache. */
        @Test
        void suppliesClassesButNoMachineCode() throws IOException {
            copyFromTheOthers();
            Path log = file("log");
            assertRunsWith("-XX:+AOTAdapterCaching -Xlog:class+load,aot+codecache*=debug:file=" + log);
            assertThat(log)
                    .content()
                    .contains("io.locker.cli.Main source: shared objects file")
                    .doesNotContain("AOT code entries");
        }

        @Test
        void isRebuiltForANewJar() throws IOException {
            copyFromTheOthers();
            Files.setLastModifiedTime(archive(), FileTime.from(Instant.EPOCH));
            assertRuns();
            assertThat(Files.getLastModifiedTime(archive()).toInstant()).isAfter(Instant.EPOCH);
        }

        @Test
        void isOptional() throws IOException {
            Files.writeString(cache(), "a file in its place");
            assertRuns();
            assertThat(cache()).isRegularFile();
        }

        @ParameterizedTest
        @ValueSource(strings = {"sh", "busybox sh"})
        void mayBeOnAFileSystemThatForbidsExecutables(String shell) throws IOException {
            if (shell.startsWith("busybox")) {
                Programs.need("busybox", "busybox");
            }
            assumeTrue(
                    "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/unshare")),
                    "Only root with unshare can forbid programs in a directory.");
            String directory = Files.createDirectories(cache()).toString();
            String mount = "mount -t tmpfs -o noexec none \"$0\" && exec " + shell + " \"$@\" run a -- echo ran";
            List<String> command = List.of(
                    "unshare", "-m", "sh", "-c", mount, directory, launcher().toString());

            TestProcess run = start(command, Map.of("XDG_CACHE_HOME", directory), Redirect.PIPE);

            assertThat(run.exitCode(FILLS_CACHE)).as(run.err()).isZero();
            assertThat(run.out()).isEqualTo("ran\n");
            assertThat(run.err()).isEmpty();
        }
    }

    @Nested
    class TheStart {

        /** Java generates code at the first use of each, which takes longer than much else. */
        @Test
        void usesNoPatternSwitchOrGeneratedEqualsOfRecords() {
            Path log = file("classes");
            Map<String, String> logging = Map.of("LOCKER_JAVA_OPTIONS", "-Xlog:class+load:file=" + log);
            TestProcess run = launch(launcher(), logging, "run", "a", "--", "true");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(log)
                    .content()
                    .contains("io.locker.driver.SessionPool$Use")
                    .doesNotContain("java.lang.runtime.ObjectMethods", "$$TypeSwitch");
        }
    }

    @Nested
    class TheJava {

        @Test
        void mustExistAtTheGivenPath() {
            TestProcess locker = launch(launcher(), Map.of("JAVA_HOME", "/no/such/java"), "--version");
            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.err()).isEqualTo("locker: JAVA_HOME has no bin/java. JAVA_HOME=/no/such/java\n");
        }

        @Test
        void mustBeNewEnough() throws IOException {
            Path bin = Files.createDirectories(file("java/bin"));
            Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\n");
            assertThat(java.toFile().setExecutable(true)).isTrue();
            Files.writeString(file("java/release"), "IMPLEMENTOR=\"Somebody\"\nJAVA_VERSION=\"11.0.2\"\n");
            TestProcess locker = launch(
                    launcher(), Map.of("JAVA_HOME", file("java").toString(), "PATH", bin.toString()), "--version");
            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.err()).startsWith("locker: Locker needs Java 25 or later. found=11.0.2");
        }

        @ParameterizedTest
        @ValueSource(strings = {"-Xnone", "-XX:+None", "-XX:+UseG1GC", "-Xmx64m NoOption", "-Xmx10k"})
        void optionsThatPreventJavaFromStartingAreReported(String options) {
            TestProcess locker = launch(launcher(), Map.of("LOCKER_JAVA_OPTIONS", options), "run", "a", "--", "true");
            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.out()).isEmpty();
            assertThat(locker.err())
                    .startsWith("locker: Java does not start with LOCKER_JAVA_OPTIONS. LOCKER_JAVA_OPTIONS=" + options
                            + " why=")
                    .doesNotContain("initialization of VM")
                    .doesNotEndWith("why=\n")
                    .hasLineCount(1);
        }

        @Test
        void takesOptionsOfTheUser() {
            TestProcess locker = launch(
                    launcher(),
                    Map.of("LOCKER_JAVA_OPTIONS", "-Dlocker.terminal=true -Xmx32m", "TERM", "xterm"),
                    "run",
                    "--no-wait",
                    "a",
                    "--",
                    "true");
            assertThat(locker.exitCode()).isZero();
        }
    }

    @Nested
    class TheLocale {

        @Test
        void doesNotChangeNamesAndArguments() {
            TestProcess run = launch(
                    launcher(),
                    Map.of("LC_ALL", "C"),
                    "run",
                    "schlüssel/€",
                    "--",
                    "sh",
                    "-c",
                    "echo $LOCKER_NAME $1",
                    "_",
                    "ä€");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).isEqualTo("schlüssel/€ ä€\n");
        }

        @Test
        void theChildInheritsTheCallersLocale() {
            TestProcess given = launch(launcher(), Map.of("LC_ALL", "C"), "run", "a", "--", "env");
            assertThat(given.exitCode()).isZero();
            assertThat(given.out()).contains("LC_ALL=C\n").doesNotContain("LOCKER_CALLER");
            TestProcess none =
                    launch(launcher(), Map.of("LC_ALL", "", "LANG", "", "LC_CTYPE", ""), "run", "a", "--", "env");
            assertThat(none.exitCode()).isZero();
            assertThat(none.out()).doesNotContain("LC_ALL").doesNotContain("LOCKER_CALLER");
        }

        @Test
        void refusesBytesThatAreNotText() {
            TestProcess run = start(
                    List.of(
                            "sh",
                            "-c",
                            "\"$0\" run a -- echo \"$(printf '\\377')\"",
                            launcher().toString()),
                    Map.of(),
                    Redirect.PIPE);
            assertThat(run.exitCode()).isEqualTo(64);
            assertThat(run.err()).startsWith("locker: An argument is not valid in the locale's encoding.");
        }
    }

    @Nested
    class TheStreams {
        private static final String TELLS = "if (true <&5) 2>/dev/null; then echo open; else echo closed; fi";

        @Test
        void ofTheCommandAreTheThreeStandardOnes() {
            String script = "exec 5</dev/null; " + TELLS + "; exec \"$1\" run a -- sh -c \"$2\"";
            TestProcess run =
                    start(List.of("sh", "-c", script, "sh", launcher().toString(), TELLS), Map.of(), Redirect.PIPE);
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).isEqualTo("open\nclosed\n");
        }
    }

    @Nested
    class ItsPlace {

        @Test
        void mayBeReachedByLinksAndHaveSpaces() throws IOException {
            Path home = Files.createDirectory(file("my locker"));
            Files.copy(launcher(), home.resolve("locker"));
            Files.copy(launcher().resolveSibling("locker-cli.jar"), home.resolve("locker-cli.jar"));
            Files.createSymbolicLink(home.resolve("lib"), launcher().resolveSibling("lib"));
            Path link = Files.createSymbolicLink(file("link"), home.resolve("locker"));
            Files.createSymbolicLink(file("second link"), Path.of("link"));
            TestProcess run = launch(file("second link"), WITHOUT_CACHE, "run", "a", "--", "echo", "ran");
            assertThat(link).isSymbolicLink();
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).isEqualTo("ran\n");
        }

        @Test
        void mustHaveTheJar() throws IOException {
            Path lonely = Files.copy(launcher(), file("locker"));
            TestProcess locker = launch(lonely, Map.of(), "--version");
            assertThat(locker.exitCode()).isEqualTo(78);
            assertThat(locker.err()).startsWith("locker: The command's jar is missing.");
        }
    }

    @Nested
    class ASourceCheckout {
        private Path checkout(String path) {
            return file("checkout").resolve(path);
        }

        /** A checkout whose build only counts how often it was asked, and copies the jar. */
        private Path make(String build) throws IOException {
            Files.createDirectories(checkout("cli/src/main"));
            Files.createDirectories(checkout("core/src/main"));
            Files.writeString(checkout("core/src/main/Some.java"), "");
            Files.writeString(checkout("pom.xml"), "");
            Path wrapper = Files.writeString(checkout("mvnw"), "#!/bin/sh\necho built >> builds\n" + build + "\n");
            assertThat(wrapper.toFile().setExecutable(true)).isTrue();
            return Files.copy(launcher(), checkout("locker"));
        }

        private String copying() {
            Path from = Installation.shared().directory();
            return "echo noise; cp '" + from + "/locker-cli.jar' cli/target/ && ln -sf '" + from + "/lib' cli/target/";
        }

        private List<String> builds() throws IOException {
            return Files.readAllLines(checkout("builds"));
        }

        @Test
        void isBuiltOnFirstUseAndWhenSourcesAreNewer() throws IOException {
            Path locker = make(copying());
            TestProcess first = launch(locker, WITHOUT_CACHE, "run", "a", "--", "echo", "ran");
            assertThat(first.exitCode()).as(first.err()).isZero();
            assertThat(first.out()).isEqualTo("ran\n");
            assertThat(first.err())
                    .startsWith("locker: Building Locker from its sources")
                    .hasLineCount(2);
            assertThat(launch(locker, WITHOUT_CACHE, "run", "a", "--", "true").exitCode())
                    .isZero();
            assertThat(builds()).hasSize(1);
            Files.setLastModifiedTime(
                    checkout("core/src/main/Some.java"),
                    FileTime.from(Files.getLastModifiedTime(checkout("cli/target/locker-cli.jar"))
                            .toInstant()
                            .plusSeconds(10)));
            assertThat(launch(locker, WITHOUT_CACHE, "run", "a", "--", "true").exitCode())
                    .isZero();
            assertThat(builds()).hasSize(2);
        }

        @Test
        void isBuiltOnceBySeveralAtOnce() throws IOException {
            Path locker = make("sleep 0.3; " + copying());
            List<TestProcess> all = Stream.of("a", "b", "c")
                    .map(name -> launch(locker, WITHOUT_CACHE, "run", name, "--", "echo", name))
                    .toList();
            all.forEach(one -> assertThat(one.exitCode()).as(one.err()).isZero());
            assertThat(builds()).hasSize(1);
        }

        /** Root may write everywhere, so its test runs as another user. */
        @Test
        void isRefusedAtOnceIfTheUserCannotBuildIt() throws IOException {
            Path locker = make(copying());
            Files.createDirectories(checkout("target"));
            Files.createDirectories(checkout("cli/target"));
            assertThat(checkout("target").toFile().setWritable(false)).isTrue();
            assertThat(directory.toFile().setExecutable(true, false)).isTrue();
            List<String> command = new ArrayList<>(List.of(locker.toString(), "run", "--no-wait", "a", "--", "true"));
            if (Files.isWritable(checkout("target"))) {
                String setpriv = Programs.need("setpriv", "setpriv").toString();
                command.addAll(0, List.of(setpriv, "--reuid=65534", "--regid=65534", "--clear-groups"));
            }
            TestProcess run = start(command, WITHOUT_CACHE, Redirect.PIPE);
            assertThat(run.exitCode()).as(run.err()).isEqualTo(78);
            assertThat(run.err()).contains("this user cannot write to the checkout");
        }

        @Test
        void isBuiltIfAnEarlierBuildHadTheSameProcessId() throws IOException {
            Programs.need("flock", "flock");
            String script =
                    "mkdir -p checkout/target/building; echo $$ >checkout/target/building/owner; exec \"$0\" -V";
            start(List.of("sh", "-c", script, make("exit 1").toString()), WITHOUT_CACHE, Redirect.PIPE)
                    .awaitEnd();
            assertThat(builds()).hasSize(1);
        }

        @Test
        void isBuiltWithTheCallersPropertiesButNoAgentOrHeap() throws IOException {
            Path locker = make("echo \"$JAVA_TOOL_OPTIONS\" >options; exit 1");
            String options = "-agentlib:jdwp=suspend=y -Dhttps.proxyHost=proxy -Xmx32m -Dcom.sun.management.jmxremote";
            launch(locker, Map.of("JAVA_TOOL_OPTIONS", options), "--version").awaitEnd();
            assertThat(checkout("options")).hasContent("-Dhttps.proxyHost=proxy");
        }

        @Test
        void reportsAFailedBuild() throws IOException {
            Path locker = make("echo why >&2; exit 1");
            TestProcess run = launch(locker, WITHOUT_CACHE, "run", "a", "--", "echo", "ran");
            assertThat(run.exitCode()).isEqualTo(78);
            assertThat(run.out()).isEmpty();
            assertThat(run.err()).contains("why\n").contains("locker: The build failed; see above.");
            assertThat(launch(locker, WITHOUT_CACHE, "--version").exitCode()).isEqualTo(78);
            assertThat(builds()).hasSize(2);
        }
    }
}
