package io.locker.jdbc.postgresql;

import io.locker.testkit.Await;
import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The outage contract on a {@code postgresql:} address. */
@Tag("ci")
final class PostgresOutageContractTest extends PostgresOutageBase {
    /** Commits wait for a synchronous standby that does not exist. */
    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        requireStandbys(server, "absent");
        return () -> requireStandbys(server, "");
    }

    private static void requireStandbys(TestServer server, String names) {
        PostgresTestSchema database = PostgresTestSchema.on(server);
        database.run("alter system set synchronous_standby_names = '" + names + "'", "select pg_reload_conf()");
        Await.until(
                "the server has the setting",
                () -> database.queryColumn("show synchronous_standby_names").contains(names));
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        Path rules = server.directory().resolve("data/pg_hba.conf");
        try {
            Files.writeString(rules, "host all rotated 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        PostgresTestSchema.on(server).run("create user rotated superuser password 'secret'", "select pg_reload_conf()");
        return Optional.of(new PasswordLogin(server.url().replace("postgres@", "rotated@"), server.port(), "secret"));
    }

    /** The primary freezes, and its standby is promoted as a failover manager would do it. */
    @Override
    protected Optional<OutageCluster> startCluster() {
        TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
        TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary));
        String address = primary.url()
                .replace(":" + primary.port() + "/", ":" + primary.port() + ",127.0.0.1:" + standby.port() + "/");
        return Optional.of(new OutageCluster(
                address + "?maxGrantPause=0",
                () -> {
                    String written = PostgresTestSchema.on(primary)
                            .queryColumn("select pg_current_wal_lsn()")
                            .get(0);
                    PostgresTestSchema successor = PostgresTestSchema.on(standby);
                    Await.until(
                            "the standby has caught up",
                            () -> successor
                                    .queryColumn("select pg_last_wal_replay_lsn() >= '" + written + "'")
                                    .contains("t"));
                    primary.freeze();
                    successor.run("select pg_promote()");
                },
                () -> {
                    standby.close();
                    primary.close();
                }));
    }
}
