package io.locker.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract for an address that lists two writable servers, as after the restart of a former primary. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SeveralWritersContract {
    /** A host has to answer soon after another, which on a busy machine may need another try. */
    private static final int TRIES = 3;

    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    private final List<TestServer> servers = new ArrayList<>();
    private int former;
    private int primary;

    /** Constructor for subclasses to call. */
    protected SeveralWritersContract() {}

    /**
     * Returns the kind of server.
     *
     * @return the kind
     */
    protected abstract ServerLaunchConfig kind();

    /**
     * Returns an address for each kind of store.
     *
     * @return addresses with {@code HOSTS} for the hosts, and {@code NAME} for the name of a set of locks
     */
    protected abstract List<String> addresses();

    /**
     * Prepares a server for a set of locks. Does nothing unless overridden.
     *
     * @param server a server that has just started
     * @param name a value of {@code NAME}
     * @throws Exception if the server fails
     */
    protected void prepare(TestServer server, String name) throws Exception {}

    @BeforeAll
    final void startServers() throws Exception {
        servers.add(TestServers.own(kind()));
        servers.add(TestServers.own(kind()));
        former = servers.get(0).port();
        primary = servers.get(1).port();
        for (TestServer server : servers) {
            for (String name :
                    List.of("locker_between", "locker_new", "locker_stray", "locker_unused", "locker_writers")) {
                prepare(server, name);
            }
        }
    }

    @AfterAll
    final void stopServers() {
        servers.forEach(TestServer::close);
    }

    private static Locker open(String address, int... ports) {
        return Locker.open(withHosts(address, ports), PATIENT);
    }

    private static String withHosts(String address, int... ports) {
        String hosts =
                Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return address.replace("HOSTS", hosts).replace("NAME", "locker_writers");
    }

    private static boolean takes(Locker client, String name) {
        return client.lock(name)
                .tryAcquire()
                .map(hold -> {
                    hold.close();
                    return true;
                })
                .orElse(false);
    }

    private static boolean takes(String address, String name, int... ports) {
        try (Locker client = open(address, ports)) {
            return takes(client, name);
        }
    }

    private static void assertPasses(Runnable check) {
        for (int tries = 1; tries < TRIES; tries++) {
            try {
                check.run();
                return;
            } catch (AssertionError e) {
                // The last try reports it.
            }
        }
        check.run();
    }

    private void assertUsesThePrimary(String address) {
        assertPasses(() -> {
            try (Locker client = open(address, former, primary)) {
                assertThat(takes(client, "job")).isFalse();
                assertThat(takes(client, "free")).isTrue();
            }
        });
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aFormerPrimaryGrantsNoLockThatTheNewOneHas(String address) throws InterruptedException {
        assertThat(takes(address, "job", former)).isTrue();
        try (Locker holder = open(address, primary);
                Hold hold = holder.lock("job").acquire()) {
            assertUsesThePrimary(address);

            // Now each server has a write that the other lacks.
            assertThat(takes(address, "job", former)).isTrue();
            assertThat(takes(holder, "free")).isTrue();
            try {
                assertUsesThePrimary(address);
            } catch (BackendUnavailableException primaryIsBehind) {
                // A revision may follow the server's clock, which the holder knows only to within a round trip.
                assertThat(primaryIsBehind).hasMessageContaining("separate servers");
                assertThat(takes(holder, "free")).isTrue();
                assertUsesThePrimary(address);
            }
            hold.check();
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aStrayWriteDoesNotHideAHolder(String template) throws InterruptedException {
        String address = template.replace("NAME", "locker_stray");
        try (Locker holder = open(address, primary);
                Hold hold = holder.lock("job").acquire()) {
            assertThat(takes(address, "job", former)).isTrue();
            assertPasses(() -> {
                try {
                    assertThat(takes(address, "job", former, primary)).isFalse();
                } catch (BackendUnavailableException noRenewalInTime) {
                    assertThat(noRenewalInTime).hasMessageContaining("separate servers");
                }
            });
            hold.check();
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aServerThatWasNeverUsedGrantsNoHeldLock(String template) throws InterruptedException {
        String address = template.replace("NAME", "locker_unused");
        try (Locker holder = open(address, primary);
                Hold hold = holder.lock("job").acquire()) {
            assertUsesThePrimary(address);
            hold.check();
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aClientBetweenTwoHoldsKeepsNewOnesOnItsServer(String template) {
        String address = template.replace("NAME", "locker_between");
        try (Locker running = open(address, primary)) {
            assertThat(takes(running, "job")).isTrue();
            try (Locker client = open(address, former, primary);
                    Hold hold = client.lock("job").tryAcquire().orElseThrow()) {
                assertThat(takes(running, "job")).isFalse();
                hold.check();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void twoServersThatAreBothInUseAreRefused(String address) throws InterruptedException {
        // The other client reads the clock after the first write, so that its revision is the higher one.
        try (Locker one = open(address, former);
                Hold first = one.lock("report").acquire();
                Locker other = open(address, primary);
                Hold second = other.lock("job").acquire()) {
            assertPasses(() -> assertThatThrownBy(() -> takes(address, "job", former, primary))
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            e -> assertThat(e.mayPass()).isTrue())
                    .hasMessageContainingAll("separate servers", "read-only", ":" + former, ":" + primary));
            first.check();
            second.check();
        }
        assertThat(takes(address, "job", former, primary)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aClientThatReconnectsLeavesARestartedServer(String address) {
        assertPasses(() -> {
            try (Locker client = open(address, former, primary);
                    Locker holder = open(address, primary);
                    Hold hold = holder.lock("job").tryAcquire().orElseThrow()) {
                servers.get(0).kill();
                servers.get(0).restart();

                Await.until(Await.EVENTUALLY, "the client has reconnected", () -> answers(client));
                assertThat(takes(client, "job")).isFalse();
                hold.check();
            }
        });
    }

    private static boolean answers(Locker client) {
        try {
            var unused = client.lock("job").inspect();
            return true;
        } catch (LockException e) {
            return false;
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void twoNamesOfOneBusyServerAreAccepted(String address) throws ExecutionException {
        assertThat(takes(address, "busy", primary)).isTrue();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        FutureTask<Boolean> load = new FutureTask<>(() -> {
            while (!done.isDone()) {
                takes(address, "busy", primary);
            }
            return true;
        });
        try (FaultProxy alias = new FaultProxy(primary);
                Locker holder = open(address, primary);
                Hold hold = holder.lock("job").tryAcquire().orElseThrow()) {
            new Thread(load, "load").start();
            for (int i = 0; i < 3; i++) {
                assertThat(takes(address, "job", alias.port(), primary)).isFalse();
            }
            hold.check();
        } finally {
            done.complete(true);
        }
        Await.get(load, Await.EVENTUALLY);
    }

    /** A client that gave the silent host a share of its request timeout would wait for 30 s. */
    @ParameterizedTest
    @MethodSource("addresses")
    final void aLaterSilentHostDoesNotHoldUpTheStart(String template) {
        try (FaultProxy silent = new FaultProxy(former)) {
            silent.freeze();
            assertStartsSoon(template.replace("NAME", "locker_new"), primary, silent.port());
        }
    }

    /** A listener with a full backlog drops connection attempts, like a machine that is off. */
    @ParameterizedTest
    @MethodSource("addresses")
    final void aDeadHostDoesNotHoldUpTheStart(String address) throws IOException {
        assertThat(takes(address, "job", primary)).isTrue();
        try (ServerSocket dead = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel one = SocketChannel.open();
                SocketChannel two = SocketChannel.open()) {
            for (SocketChannel waiting : List.of(one, two)) {
                waiting.configureBlocking(false);
                waiting.connect(dead.getLocalSocketAddress());
            }
            assertStartsSoon(address, dead.getLocalPort(), primary);
        }
    }

    private static void assertStartsSoon(String address, int... ports) {
        long start = System.nanoTime();
        try (Locker client =
                Locker.open(withHosts(address, ports), PATIENT.withRequestTimeout(Duration.ofMinutes(1)))) {
            assertThat(takes(client, "job")).isTrue();
        }
        Await.inTime(start, Await.SOON, "the start");
    }
}
