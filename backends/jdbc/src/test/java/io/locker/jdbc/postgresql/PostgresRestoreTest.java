package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore of a real dump pauses after each statement, and clients write the keys that the dump contains. */
@Tag("ci")
final class PostgresRestoreTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);

    @TempDir
    Path folder;

    /** Returns whether the client got a response. */
    private static boolean write(StoreBackend store) {
        try {
            store.compareAndSet(new Swap(new LockName("a"), 0, "held", Taken.NOTHING, Set.of()));
            return true;
        } catch (BackendUnavailableException e) {
            assertThat(e.mayPass()).as(e::toString).isTrue();
            return false;
        }
    }

    private List<String> dump(String url) throws IOException {
        Path file = folder.resolve("dump.sql");
        Path program = Programs.need("postgresql", "/usr/lib/postgresql/*/bin/pg_dump", "pg_dump");
        TestProcess.command(program.toString(), "--clean", "--inserts", "--no-owner", "--file=" + file, url)
                .run()
                .requireSuccess();
        String script = Files.readString(file).replaceAll("(?m)^(--|\\\\).*\\n", "");
        return List.of(script.strip().split(";\\n+(?=(CREATE|ALTER|DROP|INSERT|SELECT|SET) )", 0));
    }

    /** The restore is recognized by its statements only if the server shows them, and otherwise by its objects. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noClientDisturbsARestore(boolean statementsAreVisible) throws IOException, SQLException {
        // A database of its own, because a restore also delays the installation of other schemas.
        PostgresTestSchema admin = PostgresTestSchema.on(server);
        admin.run("create database SCHEMA");
        String url = server.url().substring(0, server.url().lastIndexOf('/') + 1) + admin.schema();
        PostgresTestSchema schema = PostgresTestSchema.at(url);
        List<StoreBackend> running = new ArrayList<>(List.of(schema.openWithQuietPeriod(LONG)));
        try (Connection connection = schema.connect();
                Statement statement = connection.createStatement()) {
            assertThat(write(running.get(0))).isTrue();
            connection.setClientInfo("ApplicationName", statementsAreVisible ? "psql" : "other");
            for (String sql : dump(url)) {
                statement.execute(sql);
                boolean nothingLeft = sql.matches("(?s)(\\w+ SCHEMA|DROP FUNCTION \\w+.locker_beat).*");
                if (statementsAreVisible || !nothingLeft) {
                    StoreBackend opened = schema.openWithQuietPeriod(LONG);
                    write(opened);
                    if (sql.startsWith("CREATE SEQUENCE")) {
                        running.add(opened);
                    } else {
                        opened.close();
                    }
                }
                write(running.get(0));
            }

            assertThat(running).hasSize(3).allMatch(PostgresRestoreTest::write);
            assertThat(schema.rows()).containsExactly("lock a");
        } finally {
            running.forEach(StoreBackend::close);
            admin.run("drop database SCHEMA with (force)");
        }
    }
}
