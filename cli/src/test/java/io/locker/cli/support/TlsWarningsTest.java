package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every backend says about settings for TLS that do not enforce it. Each address leads to a closed port. */
@Tag("ci")
final class TlsWarningsTest {
    private static final Logger LOG = Logger.getLogger("io.locker.internal.TlsOptions");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql://me:secret@HOST/db?sslrootcert=ca.pem               | sslrootcert
            postgresql://HOST/db?sslmode=prefer&sslpassword=secret&sslkey=k | sslkey, sslpassword
            postgresql://HOST/db?ssl=require&sslmode=disable                | ssl
            postgresql://HOST/db?sslnegotiation=direct&store=portable       | sslnegotiation
            postgresql://HOST/db?service=prod                               | service
            postgres://HOST/db?service=prod&store=portable                  | service
            mysql://HOST/db?sslMode=PREFERRED&trustStore=t                  | trustStore
            mysql://HOST/db?keyStore=k&keyPassword=secret                   | keyPassword, keyStore
            mariadb://HOST/db?useSSL=false&requireSSL=true                  | requireSSL
            mariadb://HOST/db?enabledTLSProtocols=TLSv1.3                   | enabledTLSProtocols
            mysql://HOST/db?trustServerCertificate=true                     | trustServerCertificate
            mysql://HOST/db?useSSL=false&verifyServerCertificate=true       | verifyServerCertificate
            mysql://HOST/db?verifyServerCertificate=false&keyStore=k        | keyStore
            redis://HOST?ssl_cert_reqs=required                             | ssl_cert_reqs
            mongodb://HOST/db?tlsinsecure=true                              | tlsInsecure
            mongodb://HOST/db?tlsAllowInvalidCertificates=true              | tlsAllowInvalidCertificates
            kafka://HOST?ssl.truststore.location=t                          | ssl.truststore.location
            kafka://HOST?security.protocoll=SASL_SSL                        | security.protocoll
            kafka://HOST?security.protocol=PLAINTEXT&ssl.protocol=TLSv1.3   | ssl.protocol
            jdbc:wrapper:postgresql://HOST/db?ssl=require                   | ssl
            jdbc:wrapper:postgresql://HOST/db?sslMode=require               | sslMode
            jdbc:sqlserver://HOST;encrypt=false;trustStore=t                | trustStore
            jdbc:db2://HOST/db:sslCertLocation=ca.pem;                      | sslCertLocation
            """)
    void aSettingThatDoesNotEnforceTlsGetsOneWarning(String address, String names) throws Exception {
        assertThat(warnings(address))
                .singleElement()
                .asString()
                .contains("without TLS", "settings=[" + names + "]")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://HOST/db?schema=ssl&gsslib=auto&store=portable",
                "postgresql://HOST/db?sslmode=disable&ssl=0",
                "postgresql://HOST/db?ssl=require&sslrootcert=missing.pem",
                "postgresql://HOST/db?sslmode=REQUIRE&sslcert=c",
                "postgresql://HOST/db?service=prod&sslmode=require",
                "postgresql://HOST/db?service=prod&sslmode=disable",
                "jdbc:wrapper:postgresql://HOST/db?service=prod",
                "jdbc:wrapper:postgresql://HOST/db?sslmode=REQUIRE",
                "mysql://HOST/db?useSSL=false&allowPublicKeyRetrieval=true",
                "mysql://HOST/db?ssl-mode=PREFERRED",
                "mysql://HOST/db?trustStore=t",
                "redis://HOST?tls=false&keyPrefix=tls&protocol=3",
                "redis://HOST?ssl=true&ssl_cert_reqs=required",
                "mongodb://HOST/db?ssl=false&3t.sslTlsVersion=TLS",
                "mongodb://HOST/db?tls=true&tlsInsecure=true",
                "kafka://HOST?security.protocol=PLAINTEXT&client.id=ssl",
                "kafka://HOST?security.protocol=ssl&ssl.protocol=TLSv1.3",
                "jdbc:wrapper:postgresql://HOST/db?sslrootcert=ca.pem&ssl=true",
                "jdbc:sqlserver://HOST;trustServerCertificate=true",
                "jdbc:db2://HOST/db:sslConnection=false;",
                "jdbc:db2://HOST/db:sslConnection=true;sslCertLocation=ca.pem;"
            })
    void anAddressThatEnforcesOrDeclinesTlsGetsNoWarning(String address) throws Exception {
        assertThat(warnings(address)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysql://HOST/db?useSSL=false&verifyServerCertificate=false",
                "mysql://HOST/db?verify_server_certificate=FALSE&requireSSL=false",
                "mariadb://HOST/db?trustServerCertificate=false",
                "mariadb://HOST/db?sslMode=disable&trustServerCertificate=true",
                "postgresql://HOST/db?sslcompression=0",
                "postgresql://HOST/db?sslmode=disable&sslrootcert=&sslcert=",
                "postgresql://HOST/db?ssl=false&sslfactory=org.postgresql.ssl.NonValidatingFactory",
                "mongodb://HOST/db?tlsInsecure=false",
                "mongodb://HOST/db?tls=false&tlsAllowInvalidCertificates=true&tlsAllowInvalidHostnames=true",
                "kafka://HOST?ssl.endpoint.identification.algorithm=&ssl.client.auth=none",
                "jdbc:wrapper:postgresql://HOST/db?sslmode=disable&sslsni=off",
                "jdbc:sqlserver://HOST;encrypt=false;trustServerCertificate=true",
                "jdbc:sqlserver://HOST;encrypt=no;trustServerCertificate=no",
                "jdbc:db2://HOST/db:sslConnection=false;sslClientHostnameValidation=OFF;"
            })
    void aSettingThatMeansOffGetsNoWarning(String address) throws Exception {
        assertThat(warnings(address)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://:secret@HOST?ca=ca.pem",
                "redis-sentinel://:secret@HOST/0?ca=ca.pem&sentinelMasterId=primary",
                "valkey://HOST?ssl=false&ssl_ca_certs=ca.pem",
                "rabbitmq://me:secret@HOST?ca=ca.pem",
                "etcd://me:secret@HOST?ca=ca.pem",
                "zookeeper://me:secret@HOST/locks?ca=ca.pem",
                "locker://HOST?ca=ca.pem",
                "postgresql://me:secret@HOST/db?sslmode=prefer&ca=ca.pem",
                "mysql://me:secret@HOST/db?sslMode=PREFERRED&ca=ca.pem",
                "mongodb://me:secret@HOST/db?tls=false&ca=ca.pem",
                "kafka://HOST?security.protocol=PLAINTEXT&ca=ca.pem",
                "jdbc:wrapper:postgresql://HOST/db?ca=ca.pem",
                "jdbc:sqlserver://HOST;encrypt=false;cert=c;key=k"
            })
    void filesForTlsAreRefusedWithoutIt(String address) throws Exception {
        assertThat(warnings(address, IllegalArgumentException.class, "ca, cert"))
                .isEmpty();
    }

    @Test
    void theSettingsInKafkasFileCountToo(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("client.properties"), "securty.protocol=SSL\n");

        assertThat(warnings("kafka://HOST?config=" + file))
                .singleElement()
                .asString()
                .contains("settings=[securty.protocol]");
    }

    private static List<String> warnings(String address) throws IOException, SQLException {
        return warnings(address, LockException.class, "");
    }

    /** A socket that is bound but does not listen keeps its port closed, and tells this test's warnings from others. */
    private static List<String> warnings(String address, Class<? extends Exception> failure, String text)
            throws IOException, SQLException {
        List<String> messages = new CopyOnWriteArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public boolean isLoggable(LogRecord entry) {
                messages.add(entry.getMessage());
                return false;
            }
        };
        LOG.addHandler(handler);
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String host = "127.0.0.1:" + closed.getLocalPort();
            Driver driver = unreachableDriver(host);
            DriverManager.registerDriver(driver);
            LockerOptions hasty = LockerOptions.defaults().withRequestTimeout(Duration.ofMillis(50));
            try {
                assertThatThrownBy(() -> Locker.open(address.replace("HOST", host), hasty)
                                .close())
                        .isInstanceOf(failure)
                        .hasMessageContaining(text);
            } finally {
                DriverManager.deregisterDriver(driver);
            }
            return messages.stream().filter(message -> message.contains(host)).toList();
        } finally {
            LOG.removeHandler(handler);
        }
    }

    /** Stands in for the JDBC drivers that the command lacks. */
    private static Driver unreachableDriver(String host) {
        InvocationHandler calls = (driver, method, arguments) -> switch (method.getName()) {
            case "acceptsURL" -> arguments[0].toString().contains(host);
            case "connect" -> {
                if (arguments[0].toString().contains(host)) {
                    throw new SQLException("The server is down.", "08001");
                }
                yield null;
            }
            default -> method.invoke(host, arguments);
        };
        return (Driver)
                Proxy.newProxyInstance(TlsWarningsTest.class.getClassLoader(), new Class<?>[] {Driver.class}, calls);
    }
}
