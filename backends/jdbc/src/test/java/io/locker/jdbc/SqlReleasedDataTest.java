package io.locker.jdbc;

import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** Restores the dump of the database that each release left behind, with its routines, and opens it. */
class SqlReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("postgresql")
    @Tag("ci")
    void theLocksInPostgresqlAreReadAndPassOn(String release) throws Exception {
        ReleasedData data = ReleasedData.named(release + "/postgresql");
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
                Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + server.port() + "/?user=postgres");
                Statement statement = connection.createStatement()) {
            // Only psql knows the commands with a backslash, and only some servers know each timeout.
            statement.execute(dump(data).replaceAll("(?m)^(\\\\(un)?restrict |SET \\w+_timeout ).*", ""));

            data.assertOpensAndPassesOn(server.url() + "?schema=released_" + release);
        }
    }

    @ParameterizedTest
    @ReleasesWith("mysql")
    @Tag("ci")
    void theLocksInMariaDbAreReadAndPassOn(String release) throws Exception {
        ReleasedData data = ReleasedData.named(release + "/mysql");
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig());
                Connection connection = DriverManager.getConnection(
                        "jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=root&allowMultiQueries=true");
                Statement statement = connection.createStatement()) {
            // Only the command-line client knows its sandbox mode and delimiters.
            statement.execute(dump(data).replaceAll("(?m)^(/\\*M?!999999|DELIMITER ).*|(?<=;);$", ""));

            data.assertOpensAndPassesOn("mysql://root@127.0.0.1:" + server.port() + "/released_" + release);
        }
    }

    @ParameterizedTest
    @ReleasesWith("h2")
    void theLocksInAVersionedStoreAreReadAndPassOn(String release) throws Exception {
        ReleasedData data = ReleasedData.named(release + "/h2");
        String address = "jdbc:h2:mem:released_" + release;
        try (Connection connection = DriverManager.getConnection(address);
                Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(data.directory().resolve("dump.sql")));

            data.assertOpensAndPassesOn(address);
        }
    }

    private static String dump(ReleasedData data) throws IOException {
        return new SqlDump(data.directory()).text();
    }
}
