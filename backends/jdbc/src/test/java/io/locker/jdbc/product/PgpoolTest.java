package io.locker.jdbc.product;

import static io.locker.jdbc.product.SqlServers.PATIENT;
import static io.locker.jdbc.product.SqlServers.awaitReplay;
import static io.locker.jdbc.product.SqlServers.findings;
import static io.locker.jdbc.product.SqlServers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PgpoolLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both kinds of store behind a Pgpool-II whose standby has stopped replaying. */
@Tag("ci")
final class PgpoolTest {
    private static final String PORTABLE = "?store=portable";
    private static final List<String> EXISTING = List.of(PORTABLE, "?schema=native");

    @AutoClose
    private final TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);

    @AutoClose
    private final TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary));

    @Test
    void clientsExcludeEachOtherWhileTheStandbyLags() {
        behindPgpool("", pgpool -> {
            EXISTING.forEach(store -> assertExclusion(pgpool, store));
            assertExclusion(pgpool, PORTABLE + "&schema=new_portable");
            assertExclusion(pgpool, "?schema=new_native");
            assertThat(findings(pgpool.url() + PORTABLE))
                    .contains("does not wait for a standby")
                    .doesNotContain("is a standby");
        });
    }

    @Test
    @Tag("slow")
    void clientsExcludeEachOtherIfPgpoolIgnoresComments() {
        behindPgpool("allow_sql_comments = on", pgpool -> EXISTING.forEach(store -> assertExclusion(pgpool, store)));
    }

    @Test
    @Tag("slow")
    void aClientIsRefusedIfEveryQueryReachesTheStandby() {
        behindPgpool(
                "allow_sql_comments = on\nwrite_function_list = 'nextval'",
                pgpool -> assertThatThrownBy(() ->
                                Locker.open(pgpool.url() + PORTABLE, PATIENT).close())
                        .hasMessageContaining("A replica answered"));
    }

    private void behindPgpool(String settings, Consumer<TestServer> test) {
        EXISTING.forEach(store -> Locker.open(primary.url() + store, PATIENT).close());
        awaitReplay(primary, standby);
        run(standby, "select pg_wal_replay_pause()");
        Await.until(
                "the pause",
                () -> run(standby, "select pg_get_wal_replay_pause_state()").equals("paused"));

        try (TestServer pgpool = TestServers.own(new PgpoolLaunchConfig(primary.port(), standby.port(), settings))) {
            try {
                assertThat(run(pgpool, "select inet_server_port()")).isEqualTo(Integer.toString(standby.port()));
                test.accept(pgpool);
            } finally {
                askToEnd(pgpool);
            }
        }
    }

    /** A killed Pgpool-II leaves its shared memory behind, but its manual says that a gentle stop can last for ever. */
    private static void askToEnd(TestServer pgpool) {
        ProcessHandle.of(pgpool.pids().get(0)).ifPresent(main -> {
            main.destroy();
            main.onExit().completeOnTimeout(main, 20, TimeUnit.SECONDS).join();
        });
    }

    private void assertExclusion(TestServer pgpool, String store) {
        try (Locker service = Locker.open(pgpool.url() + store, PATIENT);
                Locker job = Locker.open(primary.url() + store, PATIENT)) {
            Hold first = job.lock("report").tryAcquire().orElseThrow();
            first.attach("done", Duration.ofHours(1));

            assertThat(service.lock("report").inspect().holders()).as(store).hasSize(1);
            assertThat(service.lock("report").tryAcquire()).as(store).isEmpty();
            first.close();

            try (Hold next = service.lock("report").tryAcquire().orElseThrow()) {
                assertThat(next.token()).isGreaterThan(first.token());
                assertThat(next.attached().orElseThrow().text()).isEqualTo("done");
                assertThat(job.lock("report").tryAcquire()).as(store).isEmpty();
            }
        }
    }
}
