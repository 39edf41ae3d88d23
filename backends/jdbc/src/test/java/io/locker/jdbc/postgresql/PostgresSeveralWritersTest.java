package io.locker.jdbc.postgresql;

import io.locker.testsupport.SeveralWritersContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Two primaries of PostgreSQL in one address. */
final class PostgresSeveralWritersTest extends SeveralWritersContract {
    @Override
    protected ServerLaunchConfig kind() {
        return PostgresLaunchConfig.PLAIN;
    }

    /** Only a database's first store starts at the clock, which puts the later one ahead as a promotion would. */
    @Override
    protected void prepare(TestServer server, String name) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
    }

    @Override
    protected List<String> addresses() {
        return List.of(
                "postgresql://postgres@HOSTS/NAME",
                "postgresql://postgres@HOSTS/postgres?store=portable&schema=NAME_portable");
    }
}
