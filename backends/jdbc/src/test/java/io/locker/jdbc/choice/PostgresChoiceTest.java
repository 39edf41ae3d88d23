package io.locker.jdbc.choice;

import static io.locker.jdbc.choice.SchemaReports.assertQuiet;
import static io.locker.jdbc.choice.SchemaReports.assertReported;

import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServers;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The choice of a store on PostgreSQL. */
@Tag("ci")
final class PostgresChoiceTest extends OneSetOfLocks {
    private final String server = TestServers.shared(PostgresLaunchConfig.PLAIN).url();

    @Override
    String address() {
        return server + "?schema=" + prefix;
    }

    @Override
    StoreBackend openNative(String jdbcUrl) {
        return PostgresOptions.defaults().withSchema(prefix).open(TestDataSources.of(jdbcUrl), Await.SOON);
    }

    @Override
    String moveBesideNativeStore() throws SQLException {
        run("alter table PREFIX_item set schema PREFIX");
        return "&currentSchema=" + prefix;
    }

    @AfterEach
    void dropTheStores() throws SQLException {
        run(
                "drop schema if exists PREFIX, PREFIX_app cascade",
                "drop table if exists PREFIX_item, PREFIX_b_item",
                "drop user if exists PREFIX_app");
    }

    @Test
    void aPortableTableOutsideTheSearchPathPreventsASecondStore() throws SQLException {
        run("create schema PREFIX_app");
        assertShareLocks(through("other") + "_app." + prefix, portable() + "&currentSchema=" + prefix + "_app");

        assertRefused(through("other"), prefix + "_app." + prefix + "_item");
        assertRefused(through("other"), "in the portable store");
    }

    @Test
    void aClientThatNamesItsSchemaMayCreateTheNativeStore() throws SQLException {
        run("create schema PREFIX_app");
        assertQuiet(portable() + "&currentSchema=" + prefix + "_app");

        assertQuiet(address());
        assertReported(through("other"), prefix + ".locker_schema", prefix + "_app." + prefix + "_item");
        assertShareLocks(address(), through("other"));
    }

    @Test
    void aClientThatNamesItsSchemaMayCreateThePortableStore() throws SQLException {
        run("create schema PREFIX_app");
        assertQuiet(address());

        assertRefused(portable() + "&currentSchema=" + prefix, "in the native store");
        assertRefused(through("other") + "." + prefix, "in the native store");
        assertQuiet(through("other") + "_app." + prefix);
        assertQuiet(portable() + "&currentSchema=public");
        assertQuiet(address());
    }

    @Test
    void twoApplicationsInDifferentSchemasKeepTheirStores() throws SQLException {
        run("create database PREFIX");
        String database = server.substring(0, server.lastIndexOf('/') + 1) + prefix;
        String wrapped = "jdbc:other:" + url().replaceFirst("/\\w+\\?", "/" + prefix + "?");
        try {
            assertQuiet(database);
            assertQuiet(database + "?store=portable&currentSchema=public");

            for (String address :
                    List.of(database, database + "?currentSchema=public", database + "?store=portable", wrapped)) {
                assertReported(address, "locker.locker_schema", "public.locker_item");
            }
            assertQuiet(database + "?schema=locker");
            assertShareLocks(database + "?store=portable", wrapped);
        } finally {
            run("drop database PREFIX with (force)");
        }
    }

    @Test
    void twoUsersWithASchemaEachAreWarned() throws SQLException {
        run("create user PREFIX_app password 'secret'", "create schema authorization PREFIX_app");
        String first = portable().replaceFirst("//.*@", "//" + prefix + "_app:secret@");
        assertQuiet(first);

        assertReported(portable(), "public." + prefix + "_item", prefix + "_app." + prefix + "_item");
        assertReported(first, "public." + prefix + "_item", prefix + "_app." + prefix + "_item");
        assertQuiet(first + "&currentSchema=" + prefix + "_app");
    }

    @Test
    void aViewOfTheTableIsNoSecondStore() throws SQLException {
        assertQuiet(portable());
        run("create schema PREFIX_app", "create view PREFIX_app.PREFIX_item as select * from PREFIX_item");

        assertQuiet(portable());
    }
}
