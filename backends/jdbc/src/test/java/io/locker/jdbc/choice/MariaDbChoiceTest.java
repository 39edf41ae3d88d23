package io.locker.jdbc.choice;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.NotPermittedException;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServers;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The choice of a store on MariaDB. */
@Tag("ci")
final class MariaDbChoiceTest extends OneSetOfLocks {
    private String database = TestServers.shared(new MariaDbLaunchConfig()).url();

    @BeforeEach
    void createADatabase() throws SQLException {
        run("create database db_PREFIX");
        database = database.substring(0, database.lastIndexOf('/')) + "/db_" + prefix;
    }

    @AfterEach
    void dropTheDatabase() throws SQLException {
        run("drop user if exists PREFIX", "drop database db_PREFIX");
    }

    @Override
    String address() {
        return database + "?prefix=" + prefix;
    }

    @Override
    StoreBackend openNative(String jdbcUrl) {
        return MysqlOptions.defaults().withPrefix(prefix).open(TestDataSources.of(jdbcUrl), Await.SOON);
    }

    @Override
    String moveBesideNativeStore() {
        return "";
    }

    @Test
    void aUserWithoutCreateRoutineCanSelectThePortableStore() throws SQLException {
        run("create user PREFIX", "grant create, select, insert, update, delete on db_PREFIX.* to PREFIX");
        String restricted = address().replaceFirst("//.*@", "//" + prefix + "@");

        assertThatThrownBy(() -> Locker.open(restricted, PATIENT).close())
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("store=portable");
        assertShareLocks(restricted + "&store=portable", through("other"));
    }
}
