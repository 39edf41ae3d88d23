package io.locker.examples;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Leadership;
import io.locker.guards.jdbc.JdbcGuard;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * A process that sends the rows of an outbox to its output while it leads, each in a guarded transaction.
 *
 * @param database the JDBC URL
 * @param stopsAt the row inside whose transaction it waits for input
 */
record OutboxInstance(String database, String stopsAt) {
    static final Duration LEASE = Duration.ofSeconds(4);

    /** Takes the port of the database, and the row at which to stop. */
    public static void main(String[] arguments) throws Exception {
        String server = "127.0.0.1:" + arguments[0] + "/postgres";
        OutboxInstance instance = new OutboxInstance("jdbc:postgresql://" + server + "?user=postgres", arguments[1]);
        try (Locker locker = Locker.open(
                "postgresql://postgres@" + server, LockerOptions.defaults().withLease(LEASE))) {
            locker.election("outbox").join(arguments[1], instance::lead);
            System.out.println("joined");
            Thread.currentThread().join();
        }
    }

    private void lead(Leadership leadership) throws Exception {
        try (Connection connection = DriverManager.getConnection(database)) {
            connection.setAutoCommit(false);
            for (String row = takeNext(connection, leadership);
                    !row.isEmpty();
                    row = takeNext(connection, leadership)) {
                if (row.equals(stopsAt)) {
                    System.out.println("inside");
                    int _ = System.in.read();
                }
                System.out.println("sent " + row);
                connection.commit();
            }
        }
        System.out.println("empty");
        leadership.awaitEnd();
    }

    private static String takeNext(Connection connection, Leadership leadership) throws SQLException {
        new JdbcGuard().check(connection, "outbox", leadership.hold());
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "delete from outbox where id = (select min(id) from outbox) returning id")) {
            return row.next() ? row.getString(1) : "";
        }
    }
}
