package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stand-in for Aurora: a server that refuses {@code pg_current_wal_lsn()}. */
@Tag("ci")
final class PostgresHiddenTimelineTest {
    private final TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(primary);

    @AfterEach
    void stopTheServer() {
        primary.close();
    }

    private void hideTheTimeline() {
        testSchema.run(
                "create or replace function pg_catalog.pg_current_wal_lsn_refused() returns pg_lsn language plpgsql"
                        + " as $$ begin raise object_not_in_prerequisite_state; end $$",
                "alter function pg_current_wal_lsn rename to hidden",
                "alter function pg_current_wal_lsn_refused rename to pg_current_wal_lsn");
    }

    private static long token(String address) throws InterruptedException {
        try (Locker locker = Locker.open(address, PostgresTestSchema.PATIENT);
                Hold hold = locker.lock("job").acquire()) {
            return hold.token().value();
        }
    }

    @Test
    void theOwnerAdaptsAnInstalledSchemaForAllUsers() throws InterruptedException {
        testSchema.open().close();
        testSchema.run(
                "create role app login",
                "grant usage on schema SCHEMA to app",
                "grant select, insert, update, delete on all tables in schema SCHEMA to app",
                "grant usage on all sequences in schema SCHEMA to app");
        String asApp = testSchema.address().replace("postgres@", "app@");
        long before = token(asApp);
        hideTheTimeline();
        assertThatThrownBy(() -> token(asApp)).hasMessageContaining("acquire a lock once as the owner");

        long adapted = token(testSchema.address());
        primary.kill();
        primary.restart();

        assertThat(adapted).isGreaterThan(before);
        assertThat(token(asApp)).isGreaterThan(adapted);
    }

    /** After a restore, only the clock can lift the sequence above the numbers that the backup lacks. */
    @Test
    void aStoreInAnExistingSchemaStaysNearTheClock() throws InterruptedException {
        hideTheTimeline();
        testSchema.run("create schema SCHEMA");

        long drawn = (token(testSchema.address()) >> 10) % (1L << 42);

        long clock = Instant.parse("2026-01-01T00:00:00Z").until(Instant.now(), ChronoUnit.MILLIS);
        assertThat(drawn).isLessThan(Math.max(clock, 0) + (1 << 25));
    }

    @Test
    void tokensRiseAfterThePromotionOfAStandbyThatMissedWrites() throws InterruptedException {
        hideTheTimeline();
        long first = token(testSchema.address());
        try (TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
            standby.kill();
            testSchema.run("select count(SCHEMA.locker_draw()) from generate_series(1, 1000)");
            long lost = token(testSchema.address());
            primary.kill();
            standby.restart();
            PostgresTestSchema.on(standby).run("select pg_promote()");

            assertThat(lost).isGreaterThan(first);
            assertThat(token(testSchema.addressThrough(standby))).isGreaterThan(lost);
        }
    }
}
