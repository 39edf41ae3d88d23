package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client whose connections have {@code synchronous_commit=local}, which would skip a synchronous standby. */
final class PostgresLocalCommitTest {
    @AutoClose
    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    @ParameterizedTest
    @ValueSource(strings = {"listen=true", "store=portable"})
    void noWriteSkipsTheStandby(String parameter) throws Exception {
        String address = testSchema.address(
                "options=-c%20synchronous_commit%3Dlocal", "currentSchema=" + testSchema.schema(), parameter);
        testSchema.run("create schema if not exists SCHEMA");
        Locker.open(address).close();
        noteCommitsOfAllTables();

        try (Locker one = Locker.open(address);
                Locker other = Locker.open(address)) {
            one.lock("uncontended").acquire().release();
            Hold first = one.lock("contended").acquire();
            Future<Hold> next = other.lock("contended").acquireAsync();
            Await.until(
                    "a waiter", () -> !one.lock("contended").inspect().waiters().isEmpty());
            first.release();
            Await.get(next).release();
        }

        assertThat(testSchema.queryColumn("select setting from SCHEMA.commits"))
                .contains("on")
                .doesNotContain("local");
    }

    private void noteCommitsOfAllTables() {
        testSchema.run(
                "create table SCHEMA.commits (setting text)",
                "create function SCHEMA.note() returns trigger language plpgsql as $$ begin insert into SCHEMA.commits"
                        + " values (current_setting('synchronous_commit')); return null; end $$");
        String tables = "select tablename from pg_tables where tablename <> 'commits' and schemaname = '"
                + testSchema.schema() + "'";
        for (String table : testSchema.queryColumn(tables)) {
            testSchema.run("create constraint trigger note after insert or update or delete on SCHEMA." + table
                    + " initially deferred for each row execute function SCHEMA.note()");
        }
    }
}
