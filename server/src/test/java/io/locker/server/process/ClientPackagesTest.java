package io.locker.server.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.Principal;
import io.locker.server.access.TestTokens;
import io.locker.server.process.ClientInstallation.Interpreters;
import io.locker.server.process.ClientProgram.Language;
import io.locker.server.remote.TestCertificateAuthority;
import io.locker.server.remote.TestCluster;
import io.locker.server.tls.ClientAuth;
import io.locker.testkit.Await;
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
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the installed Python and Node clients through the same scenarios, on three nodes and beside a Java client.
 *
 * <p>It installs both packages outside the checkout, and also runs their own tests. The full tier repeats that on the
 * oldest and newest Python, and adds Jest and two web applications.
 */
@OneAtATime
@Timeout(300)
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientPackagesTest {
    private static final int ROUNDS = 10;
    private static final int LONG_SECONDS = 120;
    private static final int FAILOVER_LEASE_SECONDS = 18;
    private static final int SHORT_LEASE_SECONDS = 6;

    private ClientInstallation installation;
    private ProcessCluster cluster;
    private final List<ClientProgram> started = new ArrayList<>();
    private Locker java;
    private String name;
    private DistributedLock lock;

    /** Returns the interpreters that run the clients. */
    Interpreters interpreters() {
        return Interpreters.ofSystem();
    }

    @BeforeAll
    void install(@TempDir Path directory) throws IOException {
        installation = ClientInstallation.create(directory, interpreters());
        cluster = ProcessCluster.start(3);
    }

    @AfterAll
    void stopCluster() {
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
        started.clear();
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
        Path turns = Files.createFile(installation.directory().resolve("turns"));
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
        assertThat(runExample(Language.PYTHON, "python/job.py")).contains("step 2 with token");
        assertThat(runExample(Language.NODE, "node/with-lock.mjs")).contains("step 2 with token");
        assertThat(runExample(Language.PYTHON, "clients/locks.py")).contains("Restocking with", "Counting with");
    }

    private String runExample(Language language, String example) throws IOException {
        List<String> arguments = List.of(installation.copy("examples/" + example), leaderUrl());
        return installation.command(language, arguments).run().requireSuccess();
    }

    private String leaderUrl() {
        return "http://" + cluster.address(cluster.leader()).http();
    }

    @Test
    void thePythonPackagePassesItsOwnTests() {
        String tests =
                ClientInstallation.CHECKOUT.resolve("clients/python/tests").toString();
        assertThat(runTests(Language.PYTHON, "-m", "unittest", "discover", "--start-directory", tests))
                .containsPattern("Ran [1-9][0-9]+ tests");
    }

    @Test
    void theNodePackagePassesItsOwnTests() throws IOException {
        assertThat(runTests(Language.NODE, installation.copy("clients/node/test/client.test.js")))
                .containsPattern("pass [1-9]");
    }

    @Test
    void theNodePackageSharesItsPlacesAndConnections() {
        assertThat(runTests(Language.NODE, ClientInstallation.CHECKOUT + "/clients/node/test/limits.test.js"))
                .containsPattern("pass [1-9]");
    }

    private String runTests(Language language, String... arguments) {
        return installation
                .command(language, List.of(arguments))
                .environment("LOCKER_URLS", urls("http", cluster::address, cluster.leader()))
                .run(Duration.ofMinutes(4))
                .requireSuccess();
    }

    @Test
    void aFurtherHoldCostsTwoRequestsAndNoConnection() throws IOException {
        try (RecordingProxy proxy = new RecordingProxy(leaderUrl())) {
            for (ClientProgram program : programs(proxy.url())) {
                assertCanLock(program);
                proxy.takeRequests();
                int connections = proxy.connections();

                assertCanLock(program);
                program.request(name + "/other", "shared", LONG_SECONDS, LONG_SECONDS);
                program.token();
                assertThat(program.finish("return")).isEqualTo("released");

                assertThat(proxy.takeRequests()).containsExactly("POST", "POST", "POST", "POST");
                assertThat(proxy.connections()).isEqualTo(connections);
                program.awaitExit();
                assertThat(proxy.takeRequests()).as("the end of the session").containsExactly("DELETE");
            }
        }
    }

    @Test
    void aTokenThatDoesNotRiseIsRefusedAndGivenBack() throws IOException {
        try (RecordingProxy proxy = new RecordingProxy(leaderUrl())) {
            for (ClientProgram program : programs(proxy.url())) {
                proxy.replaceTokens(7);
                assertCanLock(program);
                assertThat(program.tryLock(name)).startsWith("UnavailableError").contains("tokens have decreased");
                proxy.replaceTokens(6);
                assertThat(program.tryLock(name, "shared")).endsWith("token=6 seen=7");
                assertThat(lock.inspect().isFree()).isTrue();

                assertThat(program.tryLock(name + "/other")).isEqualTo("held 6");
                assertThat(program.finish("return")).isEqualTo("released");
                proxy.replaceTokens(8);
                assertCanLock(program);
            }
        }
    }

    @Test
    void aGrantOfAnotherLockIsRefusedAndGivenBack() throws Exception {
        try (RecordingProxy proxy = new RecordingProxy(leaderUrl())) {
            proxy.mergeSlashes();
            for (ClientProgram program : programs(proxy.url())) {
                assertThat(program.tryLock("a//b")).startsWith("LockerError").endsWith("name=a//b answered=a/b");
                assertThat(java.lock("a/b").inspect().isFree()).isTrue();

                assertThat(program.tryLock("a/b")).startsWith("held ");
                assertThat(program.finish("return")).isEqualTo("released");
                try (Hold hold = java.lock("a/b").acquire()) {
                    assertThat(program.tryLock("a//b")).contains("another lock");
                    program.request("a//b", "exclusive", LONG_SECONDS, LONG_SECONDS);
                    assertThat(program.answer()).contains("another lock");
                    assertThat(java.lock("a/b").inspect().waiters()).isEmpty();
                    assertThat(hold.isValid()).isTrue();
                }
            }
        }
    }

    @Test
    void othersSeeThePurposeOfAHold() {
        share(programs(), LONG_SECONDS);
        assertThat(lock.inspect().holders())
                .extracting(holder -> holder.purpose())
                .containsExactly("a scenario", "a scenario");
    }

    @Test
    void anUnlimitedWaitLogsAnOutageAndOutlastsIt() throws Exception {
        try (RecordingProxy proxy = new RecordingProxy(leaderUrl())) {
            List<ClientProgram> programs = programs(proxy.url(), "failover=1");
            try (Hold hold = lock.acquire()) {
                programs.forEach(program -> program.request(name, "shared", ClientProgram.UNLIMITED, 12));
                awaitWaiters(2);
                proxy.setDown(true);
                Await.until(
                        "both log",
                        () -> programs.stream()
                                .allMatch(program -> program.log().contains("keeps trying")));
                assertThat(hold.isValid()).isTrue();
            }
            proxy.setDown(false);
            programs.forEach(program -> assertThat(program.token()).isPositive());
        }
    }

    @Test
    void anUnlimitedWaitFailsIfNoNodeHasEverAnswered() throws IOException {
        try (RecordingProxy proxy = new RecordingProxy(leaderUrl())) {
            proxy.setDown(true);
            List<ClientProgram> programs = programs(proxy.url(), "failover=1");
            programs.forEach(program -> program.request(name, "shared", ClientProgram.UNLIMITED, LONG_SECONDS));
            programs.forEach(program ->
                    assertThat(program.answer()).startsWith("UnavailableError").contains("ever answered"));
        }
    }

    @Test
    void theGrpcPortIsNamedAsTheMistake() {
        for (ClientProgram program : programs("http://" + cluster.address(0).grpc())) {
            assertThat(program.tryLock(name)).contains("This is a gRPC port; use the node's HTTP port");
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
            moving.cut();

            running.forEach(program -> assertThat(program.tryLock(name)).startsWith("BusyError"));
            programs(urls).forEach(program -> assertThat(program.tryLock(name)).contains("different clusters"));
            assertThat(other.table().grants()).isEqualTo(grants);
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aSecuredClusterNeedsTrustAndTheRightLogin(@TempDir Path root) {
        TestCertificateAuthority authority = new TestCertificateAuthority(root, "root");
        String token = TestTokens.random();
        authority.issue("node", "node");
        authority.issue("ann", "ann");
        authority.write("rules", "allow ann acquire *\n");
        authority.write("right", "\uFEFF" + token + "\r\n");
        authority.write("wrong", TestTokens.random());
        authority.write("tokens", TestTokens.line(new Principal("ann"), token));
        SecurityConfig security = new SecurityConfig(
                Optional.of(new AccessFiles(root.resolve("rules"), Optional.of(root.resolve("tokens")))),
                Optional.of(authority.files("node", ClientAuth.WANT)),
                Optional.empty(),
                Optional.empty(),
                TestNodes.exposure(false));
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
