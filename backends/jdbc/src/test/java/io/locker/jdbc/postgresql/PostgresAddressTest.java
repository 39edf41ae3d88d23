package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.credentials.PasswordSource;
import io.locker.spi.BackendUri;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.SslMode;

final class PostgresAddressTest {
    private static final Duration PATIENCE = Duration.ofMillis(1500);

    private static PostgresAddress address(String text) {
        BackendUri uri = BackendUri.parse(text);
        return PostgresAddress.of(uri, PasswordSource.of(uri));
    }

    private static void assertRefused(String text, String sentence) {
        assertThatThrownBy(() -> address(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(sentence)
                .hasMessageNotContaining("secret");
    }

    @Test
    void serversAndDatabaseGoToTheDriver() {
        assertThat(address("postgresql://db/app").urls()).containsExactly("jdbc:postgresql://db/app");
        assertThat(address("postgres://h1:5433,h2,[::1]:5434/app").urls())
                .containsExactly(
                        "jdbc:postgresql://h1:5433/app",
                        "jdbc:postgresql://h2/app",
                        "jdbc:postgresql://[::1]:5434/app");
        assertThat(address("postgresql:///app").urls()).containsExactly("jdbc:postgresql://localhost/app");
        assertThat(address("postgresql://db").urls()).containsExactly("jdbc:postgresql://db/");
        assertThat(address("postgresql://db/a%20b%3Fc").urls()).containsExactly("jdbc:postgresql://db/a+b%3Fc");
    }

    @Test
    void userAndPasswordAreDecodedAndNeverShown() {
        PostgresAddress address = address("postgresql://m%C3%A9:p%40s%2Fs%3A+w%25@db/app");

        Properties properties = address.properties(PATIENCE);
        assertThat(properties).containsEntry("user", "mé").containsEntry("password", "p@s/s:+w%");
        assertThat(address.urls()).containsExactly("jdbc:postgresql://db/app");
        assertThat(address).hasToString("postgresql://db/app");
        assertThat(address.shown()).isEqualTo("postgresql://db/app");
    }

    @Test
    void driverParametersArePassedOn() {
        Properties properties = address("postgresql://db/app?sslmode=verify-full&sslrootcert=/etc/ca.pem&user=me")
                .properties(PATIENCE);

        assertThat(properties)
                .containsEntry("sslmode", "verify-full")
                .containsEntry("sslrootcert", "/etc/ca.pem")
                .containsEntry("user", "me");
    }

    @Test
    void lockersOwnParametersAreParsed() {
        PostgresAddress address =
                address("postgresql://db/app?schema=locks_2&lookAgain=250ms&listen=FALSE&connections=8");

        assertThat(address.options()).isEqualTo(new PostgresOptions("locks_2", Duration.ofMillis(250), false));
        assertThat(address.connections()).isEqualTo(8);
        assertThat(address.properties(PATIENCE)).doesNotContainKeys("schema", "lookAgain", "listen", "connections");
        assertThat(address("postgresql://db/app").options()).isEqualTo(PostgresOptions.defaults());
    }

    @Test
    void thePrimaryIsChosenAmongSeveralServers() {
        assertThat(address("postgresql://h1,h2/app").properties(PATIENCE)).containsEntry("targetServerType", "primary");
        assertThat(address("postgresql://h1/app").properties(PATIENCE)).doesNotContainKey("targetServerType");
        assertThat(address("postgresql://h1,h2/app?targetServerType=any").properties(PATIENCE))
                .containsEntry("targetServerType", "any");
        assertThat(address("postgresql://h1,h2/app?targetServerType=preferPrimary")
                        .properties(PATIENCE))
                .containsEntry("targetServerType", "primary");
    }

    @Test
    void connectingHasATimeout() {
        assertThat(address("postgresql://h1,h2/app").properties(PATIENCE))
                .containsEntry("loginTimeout", "1.5")
                .containsEntry("connectTimeout", "2")
                .containsEntry("socketTimeout", "2");
        assertThat(address("postgresql://db/app?connectTimeout=7").properties(PATIENCE))
                .containsEntry("connectTimeout", "7");
        assertThat(address("postgresql://db/app?loginTimeout=0&socketTimeout=600")
                        .properties(PATIENCE))
                .containsEntry("loginTimeout", "1.5")
                .containsEntry("socketTimeout", "2");
        assertThat(address("postgresql://db/app?loginTimeout=1").properties(PATIENCE))
                .containsEntry("loginTimeout", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql:db", "postgresql:", "postgresql:/db/app"})
    void anAddressWithoutServersIsRefused(String text) {
        assertRefused(text, "A PostgreSQL address must have the form postgresql://host/database.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://me:secret@h1;h2/app",
                "postgresql://me:secret@h1,/app",
                "postgresql://me:secret@db:port/app",
                "postgresql://me:secret@::1/app",
                "postgresql://me:secret@d%62/app"
            })
    void anInvalidServerIsRefused(String text) {
        assertRefused(text, "The servers must be a comma-separated list");
    }

    @Test
    void aServiceNameIsRefusedInsteadOfMeaningLocalhost() {
        assertRefused("postgresql:///?service=prod", "Locker does not read pg_service.conf");
    }

    @Test
    void anIncompleteEscapeIsRefused() {
        assertRefused("postgresql://me:secret%4@db/app", "A percent sign in an address");
        assertRefused("postgresql://me:secret@db/app%zz", "A percent sign in an address");
    }

    @Test
    void libpqsSpellingsAreTranslatedAndHintsForOtherClientsIgnored() {
        PostgresAddress libpq = address("postgresql:///?host=db&port=6543&dbname=app&application_name=jobs"
                + "&channel_binding=require&target_session_attrs=read-write&sslrootcert=system&pgbouncer=true");

        assertThat(libpq.urls()).containsExactly("jdbc:postgresql://db:6543/app");
        assertThat(libpq.settings())
                .containsEntry("ApplicationName", "jobs")
                .containsEntry("channelBinding", "require")
                .containsEntry("targetServerType", "primary")
                .containsEntry("sslmode", "verify-full")
                .doesNotContainKeys("pgbouncer", "sslrootcert");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl=require                          | REQUIRE
            ssl=Required                         | REQUIRE
            ssl=1                                | REQUIRE
            ssl=on                               | REQUIRE
            ssl=no-verify                        | REQUIRE
            ssl=verify_none                      | REQUIRE
            ssl=none                             | PREFER
            ssl=f                                | PREFER
            ssl=optional                         | PREFER
            ssl=verify-ca                        | VERIFY_CA
            ssl=verify-full                      | VERIFY_FULL
            ssl=VERIFY_IDENTITY                  | VERIFY_FULL
            ssl=true                             | VERIFY_FULL
            ssl                                  | VERIFY_FULL
            ssl=require&sslrootcert=pom.xml      | VERIFY_CA
            ssl=require&sslrootcert=system       | VERIFY_FULL
            ssl=require&ca=ca.pem                | VERIFY_FULL
            ssl=true&sslmode=require             | REQUIRE
            ssl=false                            | PREFER
            ssl=0                                | PREFER
            ssl=disable                          | PREFER
            ssl=prefer                           | PREFER
            """)
    void theDriverEnforcesWhatTheValueOfSslMeans(String parameters, SslMode expected) throws SQLException {
        assertThat(SslMode.of(address("postgresql://db/app?" + parameters).properties(PATIENCE)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sslmode=REQUIRE&sslrootcert=pom.xml                | VERIFY_CA
            sslmode=Require&sslrootcert=pom.xml&store=portable | VERIFY_CA
            sslmode=REQUIRE&sslrootcert=missing.pem            | REQUIRE
            sslmode=REQUIRE&ca=ca.pem                          | VERIFY_CA
            sslmode=Verify-CA&ca=ca.pem                        | VERIFY_CA
            sslmode=VERIFY-FULL&sslrootcert=system             | VERIFY_FULL
            """)
    void aModeMeansTheSameInAnyLetterCase(String parameters, SslMode expected) throws SQLException {
        theDriverEnforcesWhatTheValueOfSslMeans(parameters, expected);
    }

    @Test
    void anUnknownParameterIsRefused() {
        assertRefused("postgresql://db/app?shcema=secret", "The address has a parameter that neither");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lookAgain=0",
                "lookAgain=soon",
                "connections=0",
                "connections=1000",
                "listen=maybe",
                "target_session_attrs=standby",
                "ca=ca.pem&sslmode=prefer",
                "sslrootcert=system&sslmode=require"
            })
    void anInvalidValueIsRefused(String parameter) {
        assertRefused("postgresql://db/app?" + parameter, "The parameter ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a-b", "a\"b", "1a", "a.b", "ä"})
    void aSchemaThatIsNotAPlainNameIsRefused(String schema) {
        assertRefused("postgresql://db/app?schema=" + schema, "A schema name must have 1 to 63");
        assertRefused("postgresql://db/app?schema=" + "a".repeat(64), "A schema name must have 1 to 63");
    }
}
