package io.locker.cli.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.faults.Commands.Result;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code locker setup} does what it says, and the commands that only look point to it. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class SetupCommandTest {
    private static final String NOTHING = "nothing to create or upgrade";

    private final Commands commands = new Commands();

    @AfterAll
    void close() {
        commands.close();
    }

    private String setUp(String at) {
        Result result = commands.run(at, "setup");
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgresql", "mysql", "mysql-database", "h2-file", "zookeeper"})
    void aStoreIsCreatedOnce(String backend, @TempDir Path folder) throws Exception {
        assertCreatesOnce(UnusedPlace.on(backend, folder));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"mongodb", "kubernetes", "dynamodb", "kafka", "rabbitmq"})
    void aStoreIsCreatedOnceOnTheOtherServers(String backend, @TempDir Path folder) throws Exception {
        assertCreatesOnce(UnusedPlace.on(backend, folder));
    }

    private void assertCreatesOnce(UnusedPlace place) throws Exception {
        assertThat(setUp(place.address())).startsWith("Created");
        assertThat(place.exists().call()).isTrue();
        assertThat(setUp(place.address())).contains(NOTHING);
        assertThat(commands.run(place.address(), "ls")).isEqualTo(new Result(0, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis", "etcd"})
    void aBackendWithoutASchemaStaysEmpty(String backend, @TempDir Path folder) throws Exception {
        UnusedPlace place = UnusedPlace.on(backend, folder);

        assertThat(setUp(place.address())).contains(NOTHING);
        assertThat(place.exists().call()).isFalse();
    }

    @Test
    void onlyTheOwnerUpgradesASchemaInPostgres(@TempDir Path folder) throws Exception {
        String at = UnusedPlace.on("postgresql", folder).address();
        setUp(at);
        change(
                at,
                "drop function NAME.locker_swap_batch",
                "alter function NAME.locker_read reset all",
                "create user NAME",
                "grant usage on schema NAME to NAME",
                "grant all on all tables in schema NAME to NAME");

        Result denied = commands.run(at.replaceFirst("//.*@", "//" + name(at) + "@"), "setup");

        assertThat(denied.exitCode()).isEqualTo(77);
        assertThat(denied.output()).contains("as the schema's owner", "installed=[]");
        assertUpgrades(at, "optional functions", "planner settings");
    }

    @Test
    @Tag("slow")
    void missingAndOldProceduresAreInstalledInMysql(@TempDir Path folder) throws Exception {
        String at = UnusedPlace.on("mysql", folder).address();
        setUp(at);
        change(
                at,
                "drop procedure NAME_swap_batch",
                "drop procedure NAME_issue",
                "create procedure NAME_issue(p_name varbinary(512), out p_issued bigint) begin"
                        + " update NAME_stripe set issued = issued + 1 where id = 0;"
                        + " select issued into p_issued from NAME_stripe where id = 0; end");

        assertUpgrades(at, "_swap_batch", "_issue");
    }

    private void assertUpgrades(String at, String... parts) {
        for (String looking : List.of("ls", "doctor")) {
            assertThat(commands.run(at, looking).output().replaceAll("\\s+", " "))
                    .contains("locker setup")
                    .contains(parts);
        }

        assertThat(setUp(at)).startsWith("Upgraded").contains(parts);

        assertThat(commands.run(at, "run a -- true")).isEqualTo(new Result(0, ""));
        assertThat(commands.run(at, "ls")).isEqualTo(new Result(0, ""));
    }

    private static String name(String at) {
        return at.substring(at.indexOf('=') + 1);
    }

    private static void change(String at, String... statements) throws SQLException {
        for (String sql : statements) {
            Sql.run(at.substring(0, at.indexOf('?')), sql.replace("NAME", name(at)));
        }
    }
}
