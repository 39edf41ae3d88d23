package io.locker.server.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.SecurityConfig;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.AuthenticationTokens;
import io.locker.server.access.Principal;
import io.locker.server.process.ClientProgram.Language;
import io.locker.server.remote.TestCertificateAuthority;
import io.locker.server.remote.TestCluster;
import io.locker.server.tls.ClientAuth;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the installed Python and Node clients through the same scenarios, on three nodes and beside a Java client. */
@OneAtATime
@Timeout(300)
@Tag("ci")
final class ClientPackagesTest {
    private static final int ROUNDS = 10;
    private static final int LONG_SECONDS = 120;
    private static final int FAILOVER_LEASE_SECONDS = 18;
    private static final int SHORT_LEASE_SECONDS = 6;

    @TempDir
    static Path installation;

    @SuppressWarnings("NullAway.Init") // set before all tests
    private static ProcessCluster cluster;

    private final List<ClientProgram> started = new ArrayList<>();
    private Locker java;
    private String name;
    private DistributedLock lock;

    @BeforeAll
    static void install() throws IOException {
        ClientProgram.install(installation);
        cluster = ProcessCluster.start(3);
    }

    @AfterAll
    static void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void openJavaClient(TestInfo test) {
        cluster.leader();
        java = cluster.open();
        name = test.getDisplayName() + "/../ä +%2F?#/renew";
        lock = java.lock(name);
    }

    @AfterEach
    void stopClients() {
        started.forEach(ClientProgram::close);
        java.close();
    }

    private static String urls(String scheme, IntFunction<NodeAddress> nodes, int first) {
        return IntStream.range(first, first + 3)
                .mapToObj(node -> scheme + "://" + nodes.apply(node % 3).http())
                .collect(Collectors.joining(","));
    }

    /** Starts a program in each language, which lists the leader first. */
    private List<ClientProgram> programs() {
        return programs(urls("http", cluster::address, cluster.leader()));
    }

    private List<ClientProgram> programs(String urls, String... settings) {
        List<ClientProgram> programs = Stream.of(Language.values())
                .map(language -> new ClientProgram(installation, language, urls, settings))
                .toList();
        started.addAll(programs);
        return programs;
    }

    private List<Long> share(List<ClientProgram> programs, int leaseSeconds) {
        programs.forEach(program -> program.request(name, "shared", LONG_SECONDS, leaseSeconds));
        return programs.stream().map(ClientProgram::token).toList();
    }

    private void awaitWaiters(int count) {
        Await.until(count + " clients wait", () -> lock.inspect().waiters().size() == count);
    }

    private void assertCanLock(ClientProgram program) {
        assertThat(program.tryLock(name)).startsWith("held ");
        assertThat(program.finish("return")).isEqualTo("released");
    }

    @Test
    void threeLanguagesTakeTurnsWithRisingTokens() throws Exception {
        Path turns = Files.createFile(installation.resolve("turns"));
        List<ClientProgram> programs = programs();
        SortedSet<Long> tokens = new TreeSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (ClientProgram program : programs) {
                program.request(name, "exclusive", LONG_SECONDS, LONG_SECONDS);
                program.act("record");
            }
            try (Hold hold = lock.acquire()) {
                tokens.add(hold.token().value());
                Files.writeString(turns, "enter " + hold.token().value() + "\n", APPEND);
                Await.letPass(Duration.ofMillis(50));
                Files.writeString(turns, "leave " + hold.token().value() + "\n", APPEND);
            }
            for (ClientProgram program : programs) {
                tokens.add(program.token());
                assertThat(program.answer()).isEqualTo("released");
            }
        }
        programs.forEach(ClientProgram::awaitExit);
        assertThat(Files.readAllLines(turns))
                .hasSize(6 * ROUNDS)
                .isEqualTo(tokens.stream()
                        .flatMap(token -> Stream.of("enter " + token, "leave " + token))
                        .toList());
    }

    @Test
    void theExamplesOfTheReadmesRun() throws IOException {
        for (String example : List.of("python/job.py", "node/with-lock.mjs")) {
            Path source = Path.of("../examples", example);
            Path copy = Files.copy(source, installation.resolve(source.getFileName()));
            String interpreter = example.endsWith(".py") ? "python3" : ScriptProcess.node();
            var job = TestProcess.command(
                    interpreter, copy.toString(), "http://" + cluster.address(0).http());
            assertThat(job.run().requireSuccess()).contains("step 2 with token");
        }
    }

    @Test
    void aTryAndATimeLimitLeaveNoWaiter() throws Exception {
        try (Hold hold = lock.shared().acquire()) {
            for (ClientProgram program : programs()) {
                assertThat(program.tryLock(name)).startsWith("BusyError");
                program.request(name, "exclusive", 1, LONG_SECONDS);
                assertThat(program.answer()).startsWith("BusyError");
                assertThat(lock.inspect().waiters()).isEmpty();
                assertThat(program.tryLock(name, "shared")).startsWith("held ");
            }
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aSemaphoreCountsThePermitsOfAllLanguages() throws Exception {
        for (ClientProgram program : programs()) {
            try (Hold hold = java.semaphore(name, 5).acquire(4)) {
                assertThat(program.tryLock(name, "permits")).startsWith("BusyError");
                program.request(name, "permits", LONG_SECONDS, LONG_SECONDS);
                awaitWaiters(1);
                hold.release();
            }
            assertThat(program.token()).isPositive();
            java.semaphore(name, 5).acquire(3).close();
            assertThat(program.finish("return")).isEqualTo("released");
        }
    }

    @Test
    void anExceptionInTheBodyReleasesTheLock() {
        for (ClientProgram program : programs()) {
            assertThat(program.tryLock(name)).startsWith("held ");
            assertThat(program.finish("throw")).isEqualTo("SyntaxError - from the body");
            assertThat(lock.inspect().isFree()).isTrue();
            program.awaitExit();
        }
    }

    @Test
    void aBreakIsSignalledAndFailsABodyThatMissedIt() {
        List<ClientProgram> programs = programs();
        for (String action : List.of("await-loss", "return")) {
            assertThat(share(programs, action.equals("return") ? LONG_SECONDS : 10))
                    .hasSize(2);
            lock.breakHolds("it hangs");
            programs.forEach(program ->
                    assertThat(program.finish(action)).startsWith("LostError").contains("it hangs"));
        }
    }

    @Test
    @Tag("slow")
    void holdersAndWaitersOutlastAKilledLeader() {
        var leader = cluster.node(cluster.leader());
        outlast(leader::kill, leader::launch);
    }

    @Test
    void holdersAndWaitersOutlastAFrozenLeader() {
        var leader = cluster.node(cluster.leader());
        outlast(leader::freeze, leader::thaw);
    }

    private void outlast(Runnable fault, Runnable repair) {
        List<ClientProgram> holders = programs();
        List<ClientProgram> waiters = programs();
        List<Long> tokens = share(holders, FAILOVER_LEASE_SECONDS);
        for (int i = 0; i < waiters.size(); i++) {
            waiters.get(i).request(name, "exclusive", LONG_SECONDS, 2 * FAILOVER_LEASE_SECONDS);
            awaitWaiters(i + 1);
        }
        fault.run();
        try {
            Await.letPass(Duration.ofSeconds(FAILOVER_LEASE_SECONDS + 1));
            assertThat(lock.inspect().holders())
                    .extracting(holder -> holder.token().value())
                    .containsExactlyInAnyOrderElementsOf(tokens);
            holders.forEach(holder -> assertThat(holder.finish("return")).isEqualTo("released"));
            for (ClientProgram waiter : waiters) {
                assertThat(waiter.token()).isGreaterThan(tokens.get(0));
                assertThat(waiter.finish("return")).isEqualTo("released");
            }
        } finally {
            repair.run();
        }
    }

    @Test
    void pausedHoldersAndWaitersGoOnWithNewSessions() throws Exception {
        List<ClientProgram> holders = programs();
        List<ClientProgram> waiters = programs();
        List<Long> tokens = share(holders, SHORT_LEASE_SECONDS);
        try (Hold reader = lock.shared().acquire()) {
            waiters.forEach(waiter -> waiter.request(name, "exclusive", LONG_SECONDS, SHORT_LEASE_SECONDS));
            awaitWaiters(2);
            started.forEach(program -> program.signal("STOP"));
            awaitWaiters(0);
            assertThat(reader.isValid()).isTrue();
        }
        try (Hold next = lock.acquire()) {
            assertThat(tokens).allMatch(token -> token < next.token().value());
            started.forEach(program -> program.signal("CONT"));
            holders.forEach(holder -> assertThat(holder.finish("await-loss")).startsWith("LostError"));
            awaitWaiters(2);
        }
        waiters.forEach(waiter -> waiter.act("return"));
        for (ClientProgram waiter : waiters) {
            assertThat(waiter.token()).isGreaterThan(tokens.get(0));
            assertThat(waiter.answer()).isEqualTo("released");
        }
        holders.forEach(this::assertCanLock);
    }

    @Test
    @Tag("slow")
    void aSilentClusterEndsHoldsAndCalls() {
        try (FaultProxy proxy = new FaultProxy(cluster.address(0).httpPort())) {
            List<ClientProgram> programs = programs("http://127.0.0.1:" + proxy.port(), "failover=1");
            assertThat(share(programs, SHORT_LEASE_SECONDS)).hasSize(2);
            proxy.freeze();
            for (ClientProgram program : programs) {
                assertThat(program.finish("await-loss")).startsWith("LostError");
                assertThat(program.tryLock(name)).startsWith("UnavailableError").contains("timed out");
                program.awaitExit();
            }
        }
    }

    @Test
    void aNodeOfAnotherClusterGrantsNothing(@TempDir Path root) throws Exception {
        try (TestCluster other = TestCluster.start(root, 1);
                FaultProxy moving = new FaultProxy(cluster.address(0).httpPort());
                Hold hold = lock.acquire()) {
            String urls = "http://127.0.0.1:" + moving.port() + "," + urls("http", cluster::address, 0);
            long grants = other.table().grants();
            List<ClientProgram> running = programs(urls);
            running.forEach(program -> assertThat(program.tryLock(name)).startsWith("BusyError"));

            moving.leadTo(other.address(0).httpPort());

            running.forEach(program -> assertThat(program.tryLock(name)).startsWith("BusyError"));
            programs(urls).forEach(program -> assertThat(program.tryLock(name)).contains("different clusters"));
            assertThat(other.table().grants()).isEqualTo(grants);
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aSecuredClusterNeedsTrustAndTheRightLogin(@TempDir Path root) {
        TestCertificateAuthority authority = new TestCertificateAuthority(root, "root");
        String token = AuthenticationTokens.random();
        authority.issue("node", "node");
        authority.issue("ann", "ann");
        authority.write("rules", "allow ann acquire *\n");
        authority.write("right", "\uFEFF" + token + "\r\n");
        authority.write("wrong", AuthenticationTokens.random());
        authority.write("tokens", AuthenticationTokens.line(new Principal("ann"), token));
        SecurityConfig security = new SecurityConfig(
                Optional.of(new AccessFiles(root.resolve("rules"), Optional.of(root.resolve("tokens")))),
                Optional.of(authority.files("node", ClientAuth.WANT)),
                Optional.empty(),
                Optional.empty(),
                false);
        try (TestCluster secured = TestCluster.start(root, 3, node -> security)) {
            String urls = urls("https", secured::address, secured.leader() + 1);
            String ca = "ca=" + authority.ca();

            programs(urls, ca, "bearer=" + root.resolve("right")).forEach(this::assertCanLock);
            programs(urls, ca, "cert=" + authority.certificate("ann"), "key=" + authority.key("ann"))
                    .forEach(this::assertCanLock);
            programs(urls, ca, "bearer=" + root.resolve("wrong"))
                    .forEach(program -> assertThat(program.tryLock(name)).startsWith("RefusedError unauthenticated"));
            programs(urls).forEach(program -> assertThat(program.tryLock(name)).contains("trusted certificate"));
        }
    }
}
