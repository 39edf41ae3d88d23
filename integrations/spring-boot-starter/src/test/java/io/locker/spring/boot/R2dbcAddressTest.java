package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendUri;
import io.r2dbc.postgresql.client.SSLMode;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class R2dbcAddressTest {
    private static BackendUri translate(ConnectionFactoryOptions options, Map<String, String> properties) {
        return new R2dbcAddress(options, R2dbcAddressTest.class.getClassLoader())
                .toUri(new Binder(new MapConfigurationPropertySource(properties))
                        .bindOrCreate("locker", LockerProperties.class));
    }

    private static BackendUri translate(ConnectionFactoryOptions.Builder options) {
        return translate(options.build(), Map.of());
    }

    private static ConnectionFactoryOptions.Builder url(String url) {
        return ConnectionFactoryOptions.parse(url).mutate();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r2dbc:postgresql://u:p@db/shop?schema=app&fetchSize=5 | postgresql://u:p@db/shop sslmode=disable
            r2dbc:pool:postgres://u@db:5/shop?maxSize=3           | postgresql://u@db:5/shop sslmode=disable
            r2dbc:proxy:pool:mariadb://u@db/shop                  | mariadb://u@db/shop sslMode=disable
            r2dbc:pool:postgresql:failover://u@a:1,b:2/shop       | postgresql://u@a:1,b:2/shop sslmode=disable
            r2dbc:mariadb:sequential://u@a,b:2/shop               | mariadb://u@a,b:2/shop sslMode=disable
            r2dbc:postgresql://u@[::1]:5/shop?sslMode=require     | postgresql://u@[::1]:5/shop sslmode=require
            r2dbc:mysql://u@db/shop                               | mysql://u@db/shop sslMode=prefer
            r2dbcs:mysql://u@db/shop                              | mysql://u@db/shop sslMode=require
            r2dbc:mysql://u@db/shop?sslMode=VERIFY_IDENTITY       | mysql://u@db/shop sslMode=verify-full
            r2dbc:mariadb://u@db/shop?sslMode=ENABLE_TRUST        | mariadb://u@db/shop sslMode=require
            r2dbc:postgresql://u@h/a?options=x=a%20b;y=1 | postgresql://u@h/a sslmode=disable options=-c x=a\\ b -c y=1
            """)
    void translatesTheUrlsOfEachDriver(String url, String expected) {
        BackendUri address = translate(url(url));

        assertThat(address.scheme() + ":" + address.rest()).isEqualTo(expected.split(" ", 2)[0]);
        assertThat(address.parameters().entrySet().stream()
                        .map(Object::toString)
                        .sorted(Comparator.reverseOrder())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected.split(" ", 2)[1]);
    }

    @Test
    void postgresVerifiesWithJavasTrustStoreUnlessAFileIsNamed(@TempDir Path folder) throws IOException {
        String ca = Files.createFile(folder.resolve("ca.pem")).toString();

        assertThat(translate(url("r2dbcs:postgresql://u@db/shop")).parameters())
                .isEqualTo(Map.of("sslmode", "verify-full", "sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory"));
        assertThat(translate(url("r2dbcs:postgresql://u@db/shop")
                                .option(Option.valueOf("sslMode"), SSLMode.VERIFY_CA)
                                .option(Option.valueOf("sslRootCert"), ca))
                        .parameters())
                .isEqualTo(Map.of("sslmode", "verify-ca", "ca", ca));
    }

    @Test
    void optionsForTlsThatTheAddressLeavesOutGetAWarning() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(UnenforcedTls.LOGGER);
        log.setFilter(warning -> warnings.add(warning.getMessage()));
        try {
            translate(url("r2dbc:postgresql://u@db/warned"));
            translate(url("r2dbc:mysql://u@db/warned?ssl=false"));
            translate(url("r2dbcs:postgresql://u@db/warned"));
            translate(url("r2dbc:postgresql://u:secret@db/warned?ssl=require"));
            translate(url("r2dbc:mariadb://u:secret@db/warned?serverSslCert=ca.pem"));
        } finally {
            log.setFilter(null);
        }

        assertThat(warnings)
                .filteredOn(warning -> warning.contains("/warned"))
                .noneMatch(warning -> warning.contains("secret"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("settings=[ssl]"),
                        second -> assertThat(second).contains("settings=[serverSslCert]"));
    }

    @Test
    void theNamespaceAndLockersOptionsBecomeParameters() {
        Map<String, String> properties = Map.of("locker.namespace", "own", "locker.options.look-again", "1s");

        assertThat(translate(url("r2dbc:postgresql://u@db/shop").build(), properties)
                        .parameters())
                .isEqualTo(Map.of("sslmode", "disable", "schema", "own", "lookAgain", "1s"));
        assertThat(translate(url("r2dbc:mariadb://u@db/shop").build(), properties)
                        .parameters())
                .containsEntry("prefix", "own");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r2dbc:postgresql://u:secret@db/shop?socket=/run/pg                    | option=socket
            r2dbc:postgresql://u:secret@db/shop?sslMode=tunnel                    | option=sslMode
            r2dbcs:postgresql://u:secret@db/shop?sslRootCert=missing.pem          | option=sslRootCert
            r2dbcs:postgresql://u:secret@db/shop?sslHostnameVerifier=com.Verifier | option=sslHostnameVerifier
            r2dbcs:mysql://u:secret@db/shop?sslKeyPassword=secret                 | option=sslKeyPassword
            r2dbc:pool:mssql://u:secret@db/shop                                   | driver=mssql
            """)
    void namesWhatItCannotTranslateAndShowsNoPassword(String url, String named) {
        assertThatThrownBy(() -> translate(url(url)))
                .hasMessageContainingAll(named, "locker.at")
                .hasMessageNotContaining("secret");
    }

    @Test
    void refusesAPasswordThatTheProgramComputes() {
        Supplier<String> password = () -> "secret";

        assertThatThrownBy(() ->
                        translate(url("r2dbc:postgresql://u@db/shop").option(Option.valueOf("password"), password)))
                .hasMessageContaining("option=password");
    }
}
