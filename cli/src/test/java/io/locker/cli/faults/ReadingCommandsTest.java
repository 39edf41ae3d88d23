package io.locker.cli.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.cli.faults.Commands.Result;
import io.locker.cli.support.CliLockerFactory;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command but {@code run} creates anything at an address, which may be mistyped. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("ci")
final class ReadingCommandsTest {
    private static final String REPORT = "check the address";

    private static final Map<String, Integer> EXIT_CODES = Map.of(
            "ls", 0,
            "show a", 0,
            "wait a", 0,
            "unlock --force --reason stuck a", 0,
            "jobs", 0,
            "jobs --succeeded-within 1h a", 1,
            "jobs --forget a", 0,
            "top --once", 69);

    private final Commands commands = new Commands();

    @AfterAll
    void close() {
        commands.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgresql", "h2", "h2-file"})
    void anUnusedAddressIsReportedAndStaysUnused(String backend, @TempDir Path folder) throws Exception {
        assertReportsAndCreatesNothing(UnusedPlace.on(backend, folder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "redis", "zookeeper"})
    void anUnusedAddressStaysUnusedOnTheOtherStores(String backend, @TempDir Path folder) throws Exception {
        assertReportsAndCreatesNothing(UnusedPlace.on(backend, folder));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"mysql-database", "mongodb", "kubernetes", "dynamodb", "kafka", "rabbitmq"})
    void anUnusedAddressStaysUnusedOnTheOtherServers(String backend, @TempDir Path folder) throws Exception {
        assertReportsAndCreatesNothing(UnusedPlace.on(backend, folder));
    }

    private void assertReportsAndCreatesNothing(UnusedPlace place) throws Exception {
        String at = place.address();
        EXIT_CODES.forEach((command, exitCode) -> {
            Result result = commands.run(at, command);
            assertThat(result.output()).as(command).contains(REPORT);
            assertThat(result.exitCode()).as(command).isEqualTo(exitCode);
        });
        for (String command : List.of("watch", "ui --listen 0")) {
            assertThat(commands.runUntil(at, command, REPORT).output())
                    .as(command)
                    .contains(REPORT);
        }
        assertThat(commands.run(at, "doctor").output()).contains("--create");
        assertThat(place.exists().call()).isFalse();

        assertThat(commands.run(at, "run --history a -- true")).isEqualTo(new Result(0, ""));

        assertThat(place.exists().call()).isTrue();
        assertThat(commands.run(at, "jobs").output()).contains("succeeded").doesNotContain(REPORT);
    }

    /** An idle client leaves no key in etcd, so an unused prefix looks like any other. */
    @Test
    void inspectingWritesNoKeyInEtcd(@TempDir Path folder) throws Exception {
        UnusedPlace place = UnusedPlace.on("etcd", folder);
        EXIT_CODES.keySet().forEach(command -> commands.run(place.address(), command));

        assertThat(place.exists().call()).isFalse();
        assertThat(commands.run(place.address(), "run --history a -- true").exitCode())
                .isZero();
        assertThat(place.exists().call()).isTrue();
    }

    /** An administrator creates the accounts, so there is nothing to set up, but a client could rewrite them. */
    @Tag("slow")
    @Test
    void inspectingChangesNoAccountInNis(@TempDir Path folder) throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "s".repeat(32));
        List<String> accounts = commands.run("nis-accounts --secret-file " + secret)
                .output()
                .lines()
                .toList();
        try (TestServer master = TestServers.own(NisLaunchConfig.master(accounts, List.of()))) {
            String at = master.url() + "?secretFile=" + secret;
            Supplier<Stream<String>> changed = () -> NisLaunchConfig.shell(master, "cat /var/source/passwd")
                    .lines()
                    .filter(line -> !accounts.contains(line));
            for (String command : List.of("ls", "show a", "wait a", "jobs", "top --once")) {
                Result result = commands.run(at, command);
                assertThat(result.exitCode()).as(result.output()).isZero();
            }

            assertThat(changed.get()).isEmpty();
            assertThat(commands.run(at, "run a -- true").exitCode()).isZero();
            assertThat(changed.get()).isNotEmpty();
        }
    }

    @Test
    void anOpenClientDoesNotRecreateADeletedStore(@TempDir Path folder) throws Exception {
        Path store = folder.resolve("locks");
        Locker.open("file:" + store).close();
        try (Locker looking = CliLockerFactory.openExisting("file:" + store, Duration.ofMinutes(1));
                Stream<Path> files = Files.walk(store)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }

            assertThatThrownBy(() -> looking.names("", "", 1))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining(REPORT);
            assertThat(store).doesNotExist();
        }
    }
}
