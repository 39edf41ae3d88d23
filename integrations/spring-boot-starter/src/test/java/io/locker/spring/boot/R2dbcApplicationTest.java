package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.spring.BootClass;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

/** An application with {@code locker.use=r2dbc}. */
@Tag("ci")
class R2dbcApplicationTest {
    private static final String PASSWORD = "a b+c@d/e?f&g#h%";

    private final String name = "r" + UUID.randomUUID().toString().substring(0, 8);
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class, BootClass.R2DBC.type()))
            .withPropertyValues("locker.use=r2dbc", "locker.request-timeout=30s", "locker.namespace=" + name);

    /** Also checks that R2DBC itself accepts the settings. */
    private static void assertLocksAreAt(String address, ApplicationContextRunner application) {
        application.run(context -> {
            Mono.from(context.getBean(ConnectionFactory.class).create())
                    .flatMap((Connection connection) -> Mono.from(connection.close()))
                    .block(Await.EVENTUALLY);
            try (Hold hold = context.getBean(Locker.class).lock("report").acquire();
                    Locker other = Locker.open(address, LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
                assertThat(other.lock("report").inspect().holders())
                        .singleElement()
                        .satisfies(holder -> assertThat(holder.token()).isEqualTo(hold.token()));
            }
        });
    }

    private static void execute(String url, String... commands) throws SQLException {
        try (java.sql.Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }

    private static String postgres(TestServer server) {
        return "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres";
    }

    private static boolean acceptsTls(TestServer server) {
        try {
            execute(postgres(server) + "&sslmode=require");
            return true;
        } catch (SQLException notYet) {
            return false;
        }
    }

    private static String mariaDb(TestServer server) {
        return "jdbc:mariadb://127.0.0.1:" + server.port() + "/mysql?user=root";
    }

    @Test
    void locksLiveInThePostgresDatabaseOfAPoolUrl() {
        String address = TestServers.shared(PostgresLaunchConfig.PLAIN).url();

        assertLocksAreAt(
                address + "?schema=" + name,
                runner.withPropertyValues(
                        "spring.r2dbc.url=r2dbc:pool:" + address + "?initialSize=1&options=search_path=public"));
    }

    @Test
    void locksLiveInMariaDbUnderTheLoginOfTheProperties() throws SQLException {
        TestServer server = TestServers.shared(new MariaDbLaunchConfig());
        execute(
                mariaDb(server),
                "create database " + name,
                "create user " + name + "@'127.0.0.1' identified by '" + PASSWORD + "'",
                "grant all on " + name + ".* to " + name + "@'127.0.0.1'");

        assertLocksAreAt(
                "mariadb://root@127.0.0.1:" + server.port() + "/" + name + "?prefix=" + name,
                runner.withPropertyValues(
                        "spring.r2dbc.url=r2dbc:mariadb://127.0.0.1:" + server.port(),
                        "spring.r2dbc.name=" + name,
                        "spring.r2dbc.username=" + name,
                        "spring.r2dbc.password=" + PASSWORD,
                        "spring.r2dbc.pool.initial-size=1"));
    }

    @Test
    void connectionDetailsAndCustomizersCount() {
        String address = TestServers.shared(PostgresLaunchConfig.PLAIN).url();
        ConnectionFactoryOptions right = ConnectionFactoryOptions.parse("r2dbc:" + address);
        ConnectionFactoryOptions wrong = right.mutate()
                .option(ConnectionFactoryOptions.DATABASE, "missing")
                .build();

        assertLocksAreAt(
                address + "?schema=" + name,
                BootClass.R2DBC_CUSTOMIZER.addTo(
                        BootClass.R2DBC_CONNECTION_DETAILS
                                .addTo(runner, _ -> wrong)
                                .withPropertyValues("spring.r2dbc.pool.initial-size=1"),
                        options -> ((ConnectionFactoryOptions.Builder) options)
                                .option(ConnectionFactoryOptions.DATABASE, "postgres")));
        assertLocksAreAt(
                address + "?schema=" + name,
                BootClass.R2DBC_CONNECTION_DETAILS
                        .addTo(runner, _ -> right)
                        .withBean(ConnectionFactory.class, () -> ConnectionFactories.get(right)));
    }

    @Test
    void whatIsMissingIsNamed() {
        String url = "r2dbc:postgresql://app@127.0.0.1:" + TestServers.freePort() + "/shop";

        runner.withPropertyValues("spring.r2dbc.url=" + url, "spring.r2dbc.pool.enabled=false")
                .withClassLoader(new FilteredClassLoader("org.postgresql"))
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("artifact=org.postgresql:postgresql"));
        runner.withBean(ConnectionFactory.class, () -> ConnectionFactories.get(url))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("set spring.r2dbc.url"));
    }

    @Test
    @Tag("slow")
    void postgresIsVerifiedWithTheApplicationsCertificate(@TempDir Path folder) throws Exception {
        TestCertificate made = TestCertificate.make(folder, "san=ip:127.0.0.1");
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            for (Path file : List.of(made.certificate(), made.key())) {
                // The server must own its key, so it writes the files itself.
                execute(
                        postgres(server),
                        "copy (select '" + Base64.getEncoder().encodeToString(Files.readAllBytes(file))
                                + "') to program 'umask 077; base64 -d >" + file.getFileName() + "'");
            }
            execute(postgres(server), "alter system set ssl = on", "select pg_reload_conf()");
            Await.until("the server speaks TLS", () -> acceptsTls(server));
            ApplicationContextRunner secure = runner.withPropertyValues(
                    "spring.r2dbc.url=r2dbcs:" + server.url(),
                    "spring.r2dbc.pool.enabled=false",
                    "locker.startup-timeout=0s");

            assertLocksAreAt(
                    server.url() + "?schema=" + name,
                    secure.withPropertyValues("spring.r2dbc.properties.sslRootCert=" + made.certificate()));
            secure.run(context -> assertThat(context).getFailure().hasStackTraceContaining("certification path"));
        }
    }

    @Test
    @Tag("slow")
    void mariaDbGetsTheApplicationsClientCertificate(@TempDir Path folder) throws Exception {
        TestCertificate own = TestCertificate.make(folder, "san=ip:127.0.0.1");
        TestCertificate client = TestCertificate.make(Files.createDirectory(folder.resolve("client")), "san=dns:c");
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig(
                "--ssl-cert=" + own.certificate(), "--ssl-key=" + own.key(), "--ssl-ca=" + client.certificate()))) {
            execute(
                    mariaDb(server),
                    "create database shop",
                    "create user app@'127.0.0.1' require x509",
                    "grant all on shop.* to app@'127.0.0.1'");

            assertLocksAreAt(
                    "mariadb://root@127.0.0.1:" + server.port() + "/shop?prefix=" + name,
                    runner.withPropertyValues(
                            "spring.r2dbc.url=r2dbc:mariadb://app@127.0.0.1:" + server.port()
                                    + "/shop?sslMode=verify-full",
                            "spring.r2dbc.pool.enabled=false",
                            "spring.r2dbc.properties.serverSslCert=" + own.certificate(),
                            "spring.r2dbc.properties.clientSslCert=" + client.certificate(),
                            "spring.r2dbc.properties.clientSslKey=" + client.key()));
        }
    }
}
