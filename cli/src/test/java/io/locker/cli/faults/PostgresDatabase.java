package io.locker.cli.faults;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestServer;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A test's own database in PostgreSQL, which it can copy and replicate as an administrator would. */
record PostgresDatabase(String address) {
    static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    static PostgresDatabase createOn(TestServer server) {
        String name = "db_" + UUID.randomUUID().toString().replace("-", "");
        new PostgresDatabase(server.url()).run("create database " + name);
        return new PostgresDatabase(Sql.withDatabase(server.url(), name));
    }

    String name() {
        return URI.create(address).getPath().substring(1);
    }

    Connection connect() throws SQLException {
        URI uri = URI.create(address);
        return DriverManager.getConnection("jdbc:postgresql://" + uri.getHost() + ":" + uri.getPort() + uri.getPath()
                + "?user=" + uri.getUserInfo().replaceFirst(":", "&password="));
    }

    /** Runs statements, and returns the first column of their rows. */
    List<String> run(String... statements) {
        List<String> column = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                try (ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
                    while (rows != null && rows.next()) {
                        column.add(rows.getString(1));
                    }
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed. sql=" + List.of(statements), e);
        }
        return column;
    }

    long number(String query) {
        return Long.parseLong(run(query).get(0));
    }

    void await(String condition) {
        Await.until(
                Await.EVENTUALLY, condition, () -> run("select " + condition).contains("t"));
    }

    /** Returns the token that a new client gets, which has seen no earlier one. */
    static long token(String address) {
        try (Locker locker = Locker.open(address, PATIENT);
                Hold hold = locker.lock("token").tryAcquire().orElseThrow()) {
            return hold.token().value();
        }
    }

    /** Runs {@code psql} on this database with the given input, and returns its output. A shell reads the options. */
    String psql(String options, String input) {
        String command = "printf %s \"$2\" | \"$0\" -X \"$1\" " + options;
        return TestProcess.command("sh", "-c", command, program("psql"), address, input)
                .run()
                .requireSuccess();
    }

    /** Loads what {@code pg_dump} with the given options finds in another database. */
    void copy(PostgresDatabase source, String options) {
        String command = "\"$0\" " + options + " \"$1\" | \"$2\" -Xq -v ON_ERROR_STOP=1 \"$3\"";
        TestProcess.command(
                        "bash",
                        "-o",
                        "pipefail",
                        "-c",
                        command,
                        program("pg_dump"),
                        source.address,
                        program("psql"),
                        address)
                .run()
                .requireSuccess();
    }

    private static String program(String name) {
        return Programs.need("postgresql", "/usr/lib/postgresql/*/bin/" + name, name)
                .toString();
    }

    /** Follows a new publication {@code feed}. The slot is created apart, so that both may be in one cluster. */
    void subscribeTo(PostgresDatabase publisher, String tables) {
        publisher.run(
                "create publication feed for " + tables,
                "select pg_create_logical_replication_slot('" + name() + "', 'pgoutput')");
        run("create subscription feed connection '" + publisher.address
                + "' publication feed with (create_slot = false, slot_name = " + name() + ")");
        awaitFirstCopies();
    }

    void awaitFirstCopies() {
        await("bool_and(srsubstate in ('r', 's')) from pg_subscription_rel");
    }
}
