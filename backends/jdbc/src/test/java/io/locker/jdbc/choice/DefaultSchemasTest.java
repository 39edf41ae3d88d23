package io.locker.jdbc.choice;

import static io.locker.jdbc.choice.SchemaReports.assertQuiet;
import static io.locker.jdbc.choice.SchemaReports.assertReported;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Portable tables in two schemas of a database that has no native store. */
@Tag("ci")
final class DefaultSchemasTest {
    private static void run(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    @Test
    void twoUsersWithASchemaEachAreWarned() throws SQLException {
        String database = "jdbc:derby:memory:schemas;create=true;user=";
        assertQuiet(database + "web");
        run(database + "alias", "create view locker_item as select * from web.locker_item");
        assertQuiet(database + "web");

        assertThat(SchemaReports.findings(database + "cron")).hasSize(1);
        assertReported(database + "cron", "WEB.LOCKER_ITEM", "CRON.LOCKER_ITEM");
        assertReported(database + "web", "WEB.LOCKER_ITEM", "CRON.LOCKER_ITEM");
        assertQuiet(database + "cron;locker.prefix=web.locker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:schemas;DB_CLOSE_DELAY=-1", "jdbc:hsqldb:mem:schemas"})
    void onlyALockTableWithTheSamePrefixCounts(String url) throws SQLException {
        run(
                url,
                "create schema shop",
                "create schema other",
                "create table shop.locker_item (parcel int)",
                "create table shop.lockerxitem (item_version int)");
        assertQuiet(url + ";locker.prefix=other.second");
        assertQuiet(url);

        assertQuiet(url + ";locker.prefix=other.locker");
        assertReported(url, "PUBLIC.LOCKER_ITEM", "OTHER.LOCKER_ITEM");
        run(url, "shutdown");
    }

    @Test
    void aUrlCanNameTheSchema() throws SQLException {
        String url = "jdbc:h2:mem:named;DB_CLOSE_DELAY=-1";
        run(url, "create schema other");
        assertQuiet(url);

        assertQuiet(url + ";SCHEMA=OTHER");
        run(url, "shutdown");
    }
}
