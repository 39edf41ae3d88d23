package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.ManualHeartbeats;
import io.locker.testkit.TestProcess;
import io.locker.testkit.WakeRecorder;
import io.locker.testkit.check.ResourceAccess.Kind;
import io.locker.testkit.resource.MemoryFencedResource;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what happens to locks when the server is killed, promoted or re-created. */
final class PostgresFailoverTest {
    private static final LockName NAME = new LockName("failover/42");

    /** For tests of tokens, which must rise also where grants do not pause. */
    private static final String NO_PAUSE = "maxGrantPause=0";

    /** A server whose commits are on the disk. */
    private static final PostgresLaunchConfig DURABLE = PostgresLaunchConfig.PLAIN.with("fsync=on");

    private static long epochOf(long token) {
        return token >> 52;
    }

    /** The server stops, and restarts with its data. */
    @Nested
    @Tag("ci")
    class Restarts {

        @Test
        @DetectsKnownFault({"U2", "U17"})
        void allClientsRecoverAndNoStaleTokenIsAccepted() throws Exception {
            try (TestServer server = TestServers.own(DURABLE);
                    PostgresLoad load =
                            new PostgresLoad(PostgresTestSchema.on(server).address())) {
                for (Duration down : List.of(Duration.ZERO, PostgresLoad.LEASE.plusMillis(500))) {
                    server.kill();
                    Map<String, Long> before = load.greatestTokens();
                    Await.letPass(down);
                    long back = System.nanoTime();
                    server.restart();
                    Duration took = load.awaitAllServed();
                    load.leastTokensSince(back)
                            .forEach((name, token) -> assertThat(token).isGreaterThan(before.get(name)));
                    PostgresLoad.tell("killed: down " + down + " and more, all served after " + took);
                }
                PostgresLoad.tell("load: " + load.end());
            }
        }

        @Test
        @Tag("slow")
        void aRequestToAFrozenServerEndsAtItsTimeout() throws Exception {
            try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
                    PostgresLoad load =
                            new PostgresLoad(PostgresTestSchema.on(server).address())) {
                server.freeze();
                Await.letPass(PostgresLoad.LEASE.plusMillis(500));
                server.thaw();
                PostgresLoad.tell("frozen: " + "all served after " + load.awaitAllServed());
                PostgresLoad.tell("load: " + load.end());
            }
        }

        @Test
        void aHoldSurvivesARestartShorterThanItsLease() throws Exception {
            LockerOptions outlives = LockerOptions.defaults().withLease(Duration.ofSeconds(30));
            try (TestServer server = TestServers.own(DURABLE);
                    Locker locker = Locker.open(PostgresTestSchema.on(server).address(), outlives);
                    Hold hold = locker.lock("failover/42").acquire()) {
                server.kill();
                server.restart();

                assertThat(hold.isValid()).isTrue();
                assertThat(locker.lock("failover/42").inspect().holders())
                        .singleElement()
                        .satisfies(holder -> assertThat(holder.token()).isEqualTo(hold.token()));
                assertThat(hold.release()).isEqualTo(Release.RELEASED);
            }
        }

        @Test
        void aGrantSurvivesOnAServerWithAsynchronousCommit() throws Exception {
            boolean lost = false;
            try (TestServer server = TestServers.own(DURABLE.with("synchronous_commit=off", "wal_writer_delay=10s"))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(server);
                testSchema.run("create table later (n int)");
                for (int round = 1; round <= 2; round++) {
                    long written;
                    try (StoreBackend store = testSchema.open()) {
                        written = store.compareAndSet(new Swap(
                                        NAME, store.read(NAME).revision(), "round " + round, Taken.NOTHING, Set.of()))
                                .record()
                                .revision();
                        store.post(NAME, List.of("request " + round), Set.of());
                        testSchema.run("insert into later values (" + round + ")");
                        server.kill();
                    }
                    server.restart();
                    try (StoreBackend store = testSchema.open()) {
                        assertThat(store.read(NAME).revision()).isEqualTo(written);
                        assertThat(store.read(NAME).inbox()).hasSize(round);
                    }
                    lost |= testSchema
                            .queryColumn("select n from later where n = " + round)
                            .isEmpty();
                }
            }
            // If no commit was lost, the server would have kept the grant anyway, and the test proves nothing.
            assertThat(lost).isTrue();
        }
    }

    /** A standby takes over. */
    @Nested
    @Tag("ci")
    class Promotions {

        @Test
        @DetectsKnownFault("U2")
        void tokensIncreaseAcrossAPromotionUnderLoad() throws Exception {
            try (TestServer primary = TestServers.own(DURABLE);
                    TestServer standby = TestServers.own(DURABLE.standbyOf(primary))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
                String both = testSchema
                        .address()
                        .replace(
                                ":" + primary.port() + "/",
                                ":" + primary.port() + ",127.0.0.1:" + standby.port() + "/");
                try (PostgresLoad load = new PostgresLoad(both)) {
                    awaitTables(testSchema, standby);
                    primary.kill();
                    Map<String, Long> before = load.greatestTokens();
                    long killed = System.nanoTime();
                    PostgresTestSchema.at(standby.url()).run("select pg_promote()");
                    Duration took = load.awaitAllServed();
                    load.leastTokensSince(killed)
                            .forEach((name, token) -> assertThat(token).isGreaterThan(before.get(name)));
                    load.greatestTokens()
                            .forEach((name, token) ->
                                    assertThat(epochOf(token)).isEqualTo(epochOf(before.getOrDefault(name, 0L)) + 1));
                    PostgresLoad.tell("promoted: " + "all served after " + took);
                    PostgresLoad.tell("load: " + load.end());
                }
            }
        }

        @Test
        void aFrozenPrimaryDoesNotHideThePromotedStandby() throws Exception {
            try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
                testSchema.open().close();
                long base = Long.parseLong(testSchema
                        .queryColumn("select base from SCHEMA.locker_epoch")
                        .get(0));
                awaitTables(testSchema, standby);
                primary.freeze();
                PostgresTestSchema.at(standby.url()).run("select pg_promote()");
                String hosts = ":" + primary.port() + ",127.0.0.1:" + standby.port() + "/";

                try (Locker locker = Locker.open(testSchema.address().replace(":" + primary.port() + "/", hosts));
                        Hold hold = locker.lock("failover/42").acquire()) {
                    assertThat(epochOf(hold.token().value())).isEqualTo(base + 2);
                }
            }
        }

        @Test
        @DetectsKnownFault({"A4", "U13"})
        void aGrantThatDidNotReachThePromotedStandbyHasTheLesserToken() throws Exception {
            try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
                MemoryFencedResource resource = new MemoryFencedResource();
                try (Locker left = Locker.open(testSchema.address())) {
                    left.lock("warm").acquire().release();
                    awaitTables(testSchema, standby);
                    standby.kill();
                    Hold forgotten = left.lock("failover/42").acquire();
                    primary.kill();
                    standby.restart();
                    PostgresTestSchema.at(standby.url()).run("select pg_promote()");
                    try (Locker right = Locker.open(testSchema.addressThrough(standby, NO_PAUSE));
                            Hold next = right.lock("failover/42").acquire()) {
                        assertThat(next.token()).isGreaterThan(forgotten.token());
                        assertThat(resource.access(next.token(), "right", Kind.WRITE))
                                .isTrue();
                        assertThat(resource.access(forgotten.token(), "left", Kind.WRITE))
                                .isFalse();
                    }
                }
            }
        }

        /** The new server has a different clock. */
        @Test
        void aPromotedStandbyRestartsASessionsLease() throws Exception {
            Duration timeToLive = Duration.ofSeconds(1);
            try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
                PostgresTestSchema copy = PostgresTestSchema.at(standby.url());
                try (StoreBackend store = testSchema.open()) {
                    store.sessions().open(new NewSession("one", timeToLive, "holder"), new WakeRecorder());
                    awaitTables(testSchema, standby);
                    String arrived = "select id from " + testSchema.schema() + ".locker_session";
                    Await.until(
                            "it has arrived", () -> !copy.queryColumn(arrived).isEmpty());
                }
                primary.kill();
                Await.letPass(timeToLive);
                ManualHeartbeats life = new ManualHeartbeats(timeToLive);
                copy.run("select pg_promote()");
                try (StoreBackend store = PostgresTestSchema.open(
                        testSchema.addressThrough(standby, "listen=false"), Duration.ofSeconds(5))) {
                    life.check(() ->
                            assertThat(store.sessions().bury(Set.of("one"))).isEmpty());
                    Await.letPass(timeToLive);
                    assertThat(store.sessions().bury(Set.of("one"))).containsExactly("one");
                }
            }
        }

        /** Only the token can distinguish the two holders then. */
        @Test
        @DetectsKnownFault({"A3", "A10"})
        void ofTwoPrimariesTheNewerOneIssuesGreaterTokens() throws Exception {
            try (TestServer old = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(old))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(old);
                MemoryFencedResource resource = new MemoryFencedResource();
                try (Locker left = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                        Hold first = left.lock("failover/42").acquire()) {
                    awaitTables(testSchema, standby);
                    PostgresTestSchema.at(standby.url()).run("select pg_promote()");
                    try (Locker right = Locker.open(testSchema.addressThrough(standby, NO_PAUSE));
                            Hold second = right.lock("other").acquire()) {
                        for (int i = 0; i < 20; i++) {
                            left.lock("many").acquire().release();
                        }
                        Hold late = left.lock("other").acquire();

                        assertThat(second.token()).isGreaterThan(first.token()).isGreaterThan(late.token());
                        assertThat(late.token()).isGreaterThan(first.token());
                        assertThat(resource.access(second.token(), "right", Kind.WRITE))
                                .isTrue();
                        assertThat(resource.access(late.token(), "left", Kind.WRITE))
                                .isFalse();
                    }
                }
            }
        }

        /** The sequence is logged in advance, so the standby shows a higher value although nobody has written there. */
        @Test
        void anUnusedPromotedStandbyDoesNotReplaceThePrimary() throws Exception {
            try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
                PostgresTestSchema copy = PostgresTestSchema.at(standby.url());
                String hosts = ":" + primary.port() + ",127.0.0.1:" + standby.port() + "/";
                String both = testSchema.address().replace(":" + primary.port() + "/", hosts);
                try (Locker running = Locker.open(both, PostgresTestSchema.PATIENT)) {
                    running.lock("warm").acquire().release();
                    String written = testSchema
                            .queryColumn("select pg_current_wal_flush_lsn()")
                            .get(0);
                    String replayed = "select 1 where pg_last_wal_replay_lsn() >= '" + written + "'";
                    Await.until(
                            "the standby has caught up",
                            () -> !copy.queryColumn(replayed).isEmpty());
                    copy.run("select pg_promote()");

                    try (Hold hold = running.lock("failover/42").acquire();
                            Locker next = Locker.open(both)) {
                        assertThat(next.lock("failover/42").tryAcquire()).isEmpty();
                        hold.check();
                    }
                }
            }
        }

        @Test
        void aStandbyIsRefused() {
            try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
                testSchema.open().close();
                awaitTables(testSchema, standby);
                String address = testSchema.addressThrough(standby, "listen=false");

                assertThat(failureOf(() -> {
                            try (StoreBackend store = PostgresTestSchema.open(address, PostgresLoad.LEASE)) {
                                store.read(NAME);
                            }
                        }))
                        .hasValueSatisfying(
                                sentence -> assertThat(sentence).startsWith("The PostgreSQL server is a standby"));
            }
        }

        private void awaitTables(PostgresTestSchema testSchema, TestServer standby) {
            String look = "select to_regclass('" + testSchema.schema() + ".locker_schema')::text";
            Await.until(
                    "the tables have arrived",
                    () -> !PostgresTestSchema.at(standby.url())
                            .queryColumn(look)
                            .contains(null));
        }

        private Optional<String> failureOf(Runnable call) {
            try {
                call.run();
                return Optional.empty();
            } catch (RuntimeException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
    }

    /** The data is restored on a server with another identity. */
    @Nested
    class Dumps {

        @Test
        @DetectsKnownFault({"G3", "U2"})
        void tokensStayAboveThoseIssuedAfterTheDump() throws Exception {
            try (TestServer first = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer second = TestServers.own(PostgresLaunchConfig.PLAIN.with("cluster_name=other"))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(first);
                long given = takeSome(testSchema.address());
                Path dump = dump(first);
                given = Math.max(given, takeSome(testSchema.address()));

                restore(dump, second);

                long next = takeSome(testSchema.addressThrough(second, NO_PAUSE));
                assertThat(next).isGreaterThan(given);
                assertThat(epochOf(next)).isEqualTo(epochOf(given) + 1);
                PostgresLoad.tell("restored: " + "epochs " + epochOf(given) + " and " + epochOf(next));
            }
        }

        @Test
        @Tag("slow")
        void tokensKeepRisingWhenTheTimelineRestarts() throws Exception {
            try (TestServer first = TestServers.own(PostgresLaunchConfig.PLAIN);
                    TestServer promoted = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(first));
                    TestServer last = TestServers.own(PostgresLaunchConfig.PLAIN.with("cluster_name=other"))) {
                PostgresTestSchema testSchema = PostgresTestSchema.on(first);
                long begun = takeSome(testSchema.address());
                first.kill();
                PostgresTestSchema.at(promoted.url()).run("select pg_promote()");
                long onTimelineTwo = takeSome(testSchema.addressThrough(promoted, NO_PAUSE));

                restore(dump(promoted), last);

                long onTimelineOne = takeSome(testSchema.addressThrough(last, NO_PAUSE));
                assertThat(List.of(epochOf(onTimelineTwo), epochOf(onTimelineOne)))
                        .containsExactly(epochOf(begun) + 1, epochOf(begun) + 2);
                long again = takeSome(testSchema.addressThrough(last, NO_PAUSE));
                assertThat(epochOf(again)).isEqualTo(epochOf(begun) + 2);
                last.kill();
                last.restart();
                assertThat(takeSome(testSchema.addressThrough(last, NO_PAUSE))).isGreaterThan(again);
                PostgresLoad.tell("restored: " + begun + " then " + onTimelineTwo + " then " + onTimelineOne);
            }
        }

        private long takeSome(String address) throws InterruptedException {
            long greatest = 0;
            try (Locker locker = Locker.open(address)) {
                for (int i = 0; i < 40; i++) {
                    Hold hold = locker.lock("failover/42").acquire();
                    assertThat(hold.token().value()).isGreaterThan(greatest);
                    greatest = hold.token().value();
                    hold.release();
                }
            }
            return greatest;
        }

        private Path dump(TestServer server) throws Exception {
            Path file = server.directory().resolve("dump.sql");
            run(server, "pg_dump", "-f", file.toString());
            return file;
        }

        private void restore(Path dump, TestServer server) throws Exception {
            run(server, "psql", "-q", "-v", "ON_ERROR_STOP=1", "-f", dump.toString());
        }

        private void run(TestServer server, String program, String... more) throws Exception {
            List<String> command = new java.util.ArrayList<>(List.of(find(program)));
            command.addAll(List.of("-h", "127.0.0.1", "-p", "" + server.port(), "-U", "postgres", "-d", "postgres"));
            command.addAll(List.of(more));
            TestProcess.command(command).run().requireSuccess();
        }

        private String find(String program) throws IOException {
            try (var versions = Files.newDirectoryStream(Path.of("/usr/lib/postgresql"), "*")) {
                for (Path version : versions) {
                    if (Files.isExecutable(version.resolve("bin").resolve(program))) {
                        return version.resolve("bin").resolve(program).toString();
                    }
                }
            } catch (java.nio.file.NoSuchFileException e) {
                // This machine does not have Debian's PostgreSQL directory.
            }
            return Assumptions.abort("There is no " + program + " of Debian's postgresql.");
        }
    }
}
