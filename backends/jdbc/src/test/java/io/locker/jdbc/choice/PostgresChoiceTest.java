package io.locker.jdbc.choice;

import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServers;
import java.sql.SQLException;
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

    @AfterEach
    void dropTheStores() throws SQLException {
        run("drop schema if exists PREFIX, PREFIX_app cascade", "drop table if exists PREFIX_item, PREFIX_b_item");
    }

    @Test
    void aPortableTableOutsideTheSearchPathPreventsASecondStore() throws SQLException {
        run("create schema PREFIX_app");
        assertShareLocks(through("other") + "_app." + prefix, portable() + "&currentSchema=" + prefix + "_app");

        assertRefused(address(), prefix + "_app." + prefix + "_item");
        assertRefused(through("other"), "in the portable store");
    }
}
