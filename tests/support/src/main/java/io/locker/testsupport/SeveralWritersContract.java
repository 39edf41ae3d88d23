package io.locker.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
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
    private static final String SEPARATE = "separate servers";
    private static final String SECOND_HOLDER = "a second client got the held lock";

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
     * Starts the server that stands for the new primary. It is a server like the former one unless overridden.
     *
     * @param formerPrimary a server without locks
     * @return a writable server that copies nothing from the former primary any more
     * @throws Exception if the server fails
     */
    protected TestServer startSuccessor(TestServer formerPrimary) throws Exception {
        return TestServers.own(kind());
    }

    @BeforeAll
    final void startServers() throws Exception {
        servers.add(TestServers.own(kind()));
        servers.add(startSuccessor(servers.get(0)));
        former = servers.get(0).port();
        primary = servers.get(1).port();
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

    private void assertRefused(String address) {
        LateHosts.assertRefused(withHosts(address, former, primary), PATIENT);
    }

    private void assertFindsTheJobHeld(String address, int... ports) {
        LateHosts.repeatWhileLate(late -> {
            try (Locker client = open(address, ports)) {
                late.requireNoneOf(withHosts(address, ports));
                assertThat(takes(client, "job")).as(SECOND_HOLDER).isFalse();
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
            assertRefused(address);

            // Now each server has a write that the other lacks.
            assertThat(takes(address, "job", former)).isTrue();
            assertThat(takes(holder, "free")).isTrue();
            assertRefused(address);

            assertFindsTheJobHeld(address, primary, former);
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
            assertRefused(address);
            hold.check();
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aServerThatWasNeverUsedGrantsNoHeldLock(String template) throws InterruptedException {
        String address = template.replace("NAME", "locker_unused");
        try (Locker holder = open(address, primary);
                Hold hold = holder.lock("job").acquire()) {
            try {
                // A server that lacks the database is not writable, so the client may be on the primary.
                assertFindsTheJobHeld(address, former, primary);
            } catch (BackendUnavailableException e) {
                assertThat(e).hasMessageContaining(SEPARATE);
            }
            hold.check();
        }
    }

    /** The first host may be a former primary, or a successor that lost the last writes. Either may have clients. */
    @ParameterizedTest
    @MethodSource("addresses")
    final void anIdleFirstHostThatIsBehindIsNeitherUsedNorPassedOver(String template) {
        String address = template.replace("NAME", "locker_between");
        open(address, former).close();
        try (Locker running = open(address, primary)) {
            assertThat(takes(running, "job")).isTrue();
            assertRefused(address);
        }
        assertRefused(address);
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void twoServersThatAreBothInUseAreRefused(String template) throws InterruptedException {
        String address = template.replace("NAME", "locker_both");
        // The other client reads the clock after the first write, so that its revision is the higher one.
        try (Locker one = open(address, former);
                Hold first = one.lock("report").acquire();
                Locker other = open(address, primary);
                Hold second = other.lock("job").acquire()) {
            assertRefused(address);
            first.check();
            second.check();
        }
    }

    @ParameterizedTest
    @MethodSource("addresses")
    final void aClientThatReconnectsTakesNoLockOnARestartedServer(String template) {
        AtomicInteger runs = new AtomicInteger();
        LateHosts.repeatWhileLate(late -> {
            String address = template.replace("NAME", "locker_restart" + runs.incrementAndGet());
            try (Locker client = open(address, former, primary);
                    Locker holder = open(address, primary);
                    Hold hold = holder.lock("job").tryAcquire().orElseThrow()) {
                servers.get(0).kill();
                servers.get(0).restart();

                if (reconnects(client)) {
                    late.requireNoneOf(withHosts(address, former, primary));
                    assertThat(takes(client, "job")).as(SECOND_HOLDER).isFalse();
                }
                hold.check();
            }
        });
    }

    /** Waits until a client has a host again, or refuses the hosts. It has one if it saw the former primary down. */
    private static boolean reconnects(Locker client) {
        AtomicBoolean refused = new AtomicBoolean();
        Await.until(Await.EVENTUALLY, "the client has reconnected or refused", () -> {
            try {
                var _ = client.lock("job").inspect();
                return true;
            } catch (LockException e) {
                refused.set(String.valueOf(e.getMessage()).contains(SEPARATE));
                return refused.get();
            }
        });
        return !refused.get();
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
