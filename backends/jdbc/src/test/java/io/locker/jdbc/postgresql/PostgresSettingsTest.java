package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.jdbc.postgresql.PostgresTestSchema.BlockingTransaction;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server, the database or the user have settings of their own. */
@Tag("ci")
final class PostgresSettingsTest {
    private static final Duration TIMEOUT = Await.SOON;
    private static final LockName NAME = new LockName("settings/42");

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    @AfterEach
    void removeThePlace() {
        testSchema.close();
    }

    private static void assertFails(String address, Class<? extends LockException> how, String sentence) {
        assertThatThrownBy(() -> PostgresTestSchema.open(address, TIMEOUT))
                .isInstanceOf(how)
                .hasMessageStartingWith(sentence);
    }

    private static void use(StoreBackend store) {
        assertThat(store.compareAndSet(new Swap(NAME, store.read(NAME).revision(), "mine", Taken.NOTHING, Set.of()))
                        .applied())
                .isTrue();
    }

    @Test
    void theCollationDoesNotAffectTheOrderOfNames() {
        String database = testSchema.schema() + "_icu";
        testSchema.run("create database " + database + " template template0 encoding 'UTF8' locale 'C' locale_provider"
                + " icu icu_locale 'en'");
        try (StoreBackend store =
                PostgresTestSchema.open(testSchema.address().replace("/postgres?", "/" + database + "?"), TIMEOUT)) {
            for (String name : List.of("a", "B", "_", "ä")) {
                store.post(new LockName(name), List.of("claim"), Set.of());
            }
            assertThat(store.names("", "", 10)).extracting(LockName::value).containsExactly("B", "_", "a", "ä");
        } finally {
            testSchema.run("drop database " + database + " with (force)");
        }
    }

    @Test
    void aDatabaseEncodingThatCannotStoreEveryNameIsRefused() {
        String database = testSchema.schema() + "_latin";
        testSchema.run("create database " + database + " template template0 encoding 'LATIN1' locale 'C'");
        try {
            assertFails(
                    testSchema.address().replace("/postgres?", "/" + database + "?"),
                    BackendUnavailableException.class,
                    "The database's encoding cannot represent every lock name;");
        } finally {
            testSchema.run("drop database " + database + " with (force)");
        }
    }

    @Test
    void theDefaultIsolationLevelIsOverridden() {
        String address = testSchema.address("options=-c%20default_transaction_isolation=serializable");

        try (StoreBackend store = PostgresTestSchema.open(address, TIMEOUT)) {
            use(store);
            use(store);
            assertThat(store.read(NAME).document()).isEqualTo("mine");
            testSchema.run("create function SCHEMA.refuse() returns trigger language plpgsql"
                    + " as 'begin raise exception ''refused''; end'");
            testSchema.run("create trigger refuse after insert on SCHEMA.locker_inbox"
                    + " for each row execute function SCHEMA.refuse()");
            assertThatThrownBy(() -> store.post(NAME, List.of("claim"), Set.of("somebody")))
                    .isInstanceOf(BackendUnavailableException.class);
            assertThat(store.read(NAME).inbox()).isEmpty();
            use(store);
        }
    }

    @Test
    void aConnectionLimitIsReported() {
        testSchema.run("create role " + testSchema.schema() + "_few login connection limit 0");
        try {
            assertFails(
                    testSchema.address().replace("postgres@", testSchema.schema() + "_few@"),
                    BackendUnavailableException.class,
                    "The PostgreSQL server has no connection left for this client;");
        } finally {
            testSchema.run("drop role " + testSchema.schema() + "_few");
        }
    }

    @Test
    void aReadOnlyServerIsReported() {
        testSchema.open().close();
        try (StoreBackend store =
                PostgresTestSchema.open(testSchema.address("options=-c%20default_transaction_read_only=on"), TIMEOUT)) {
            assertThatThrownBy(() -> use(store))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("The PostgreSQL server is a standby or is read-only;");
            assertThat(store.read(NAME).isEmpty()).isTrue();
        }
    }

    @Test
    void theSearchPathDoesNotHideTheTables() throws Exception {
        testSchema.run("create schema SCHEMA", "create table SCHEMA.pg_class (n int)");
        for (String path : List.of("nowhere", testSchema.schema() + ",pg_catalog", "")) {
            try (Locker locker = Locker.open(
                            testSchema.address("options=-c%20search_path=" + path), PostgresTestSchema.PATIENT);
                    Hold hold = locker.lock("settings/42").acquire()) {
                assertThat(hold.isValid()).isTrue();
            }
        }
    }

    @Test
    void aStatementTimeoutEndsOnlyRequestsThatWait() throws Exception {
        try (StoreBackend store =
                PostgresTestSchema.open(testSchema.address("options=-c%20statement_timeout=3000"), TIMEOUT)) {
            use(store);
            BlockingTransaction.during(
                    testSchema,
                    NAME,
                    () -> assertThatThrownBy(() -> store.post(NAME, List.of("never"), Set.of()))
                            .isInstanceOf(BackendUnavailableException.class)
                            .hasMessageStartingWith("The PostgreSQL server cancelled the request,"));

            assertThat(store.read(NAME).inbox()).isEmpty();
            use(store);
        }
    }

    @Test
    void anIdleSessionTimeoutCausesNoFailure() throws Exception {
        String address = testSchema.address("options=-c%20idle_session_timeout=200");
        try (StoreBackend store = PostgresTestSchema.open(address, TIMEOUT)) {
            store.read(NAME);
            String mine = "select pid from pg_stat_activity where application_name = 'locker' and query like '%"
                    + testSchema.schema() + "%'";
            Await.until(
                    "the idle connection was ended",
                    () -> testSchema.queryColumn(mine).isEmpty());

            assertThat(store.read(NAME).isEmpty()).isTrue();
        }
    }

    @Test
    void theTimeZoneAndDateStyleDoNotMatter() throws Exception {
        String odd = "options=-c%20TimeZone=Pacific/Apia%20-c%20DateStyle=SQL,DMY%20-c%20IntervalStyle=sql_standard"
                + "%20-c%20extra_float_digits=-15%20-c%20standard_conforming_strings=off";
        try (StoreBackend store = testSchema.open();
                StoreBackend other = PostgresTestSchema.open(testSchema.address(odd), TIMEOUT)) {
            use(store);
            assertThat(other.read(NAME).writtenAt()).isEqualTo(store.read(NAME).writtenAt());
            use(other);
            assertThat(other.read(NAME).writtenAt()).isEqualTo(store.read(NAME).writtenAt());
            assertThat(other.read(NAME).document()).isEqualTo("mine");
        }
    }
}
