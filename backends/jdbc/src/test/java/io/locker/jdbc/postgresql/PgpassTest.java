package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.Driver;

/** Passwords of several hosts. The file is named by a property of the whole process. */
@Isolated
@Tag("ci")
final class PgpassTest {
    private static final String FILE = "org.postgresql.pgpassfile";

    @TempDir
    private Path directory;

    private void write(String... lines) throws IOException {
        System.setProperty(
                FILE,
                Files.write(Files.createTempFile(directory, "pgpass", ""), List.of(lines))
                        .toString());
    }

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(FILE);
    }

    private static List<String> split(String address) {
        PostgresAddress parsed = PostgresAddress.of(BackendUri.parse(address), null);
        return parsed.urls().stream()
                .map(url -> url + " "
                        + Objects.requireNonNull(Driver.parseURL(url, parsed.properties(Await.SOON)))
                                .getProperty("password"))
                .toList();
    }

    @Test
    void eachHostGetsItsOwnPasswordAndNoOther() throws IOException {
        write("a:5432:db:me:red", "b:5433:db:me:blue", "c:*:*:me:red");

        assertThat(split("postgresql://me@a,b:5433,c,d/db"))
                .containsExactly(
                        "jdbc:postgresql://a/db red",
                        "jdbc:postgresql://b:5433/db blue",
                        "jdbc:postgresql://c/db red",
                        "jdbc:postgresql://d/db null");
    }

    @Test
    void aPasswordInTheAddressWins() throws IOException {
        write("a:5432:db:me:red");

        assertThat(split("postgresql://me:given@a,b/db"))
                .containsExactly("jdbc:postgresql://a/db given", "jdbc:postgresql://b/db given");
    }

    @Test
    @Tag("slow")
    void theSecondHostAcceptsTheLoginWhenTheFirstIsDown() throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            Path rules = server.directory().resolve("data/pg_hba.conf");
            Files.writeString(rules, "host all me 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
            PostgresTestSchema.on(server)
                    .run("create role me superuser login password 'right'", "select pg_reload_conf()");
            String down = "127.0.0.1:" + TestServers.freePort();
            String up = "127.0.0.1:" + server.port();
            write(down + ":*:me:other", up + ":*:me:right");

            try (StoreBackend store =
                    PostgresTestSchema.open("postgresql://me@" + down + "," + up + "/postgres", Await.SOON)) {
                assertThat(store.names("", "", 1)).isEmpty();
            }
        }
    }
}
