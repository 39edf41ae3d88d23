package io.locker.jdbc.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.jdbc.connection.HostChoice.IdentityReader;
import io.locker.jdbc.connection.HostChoice.Login;
import io.locker.spi.HostPort;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Which requests the choice of a host costs. No connection is real. */
final class HostChoiceTest {
    private static final HostPort NAME = new HostPort("db.example.org", 1);

    private final AtomicInteger logins = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private IdentityReader identities = (connection, deadline) -> Optional.empty();

    private HostChoice choiceAmong(String... ips) throws UnknownHostException {
        List<HostAddress> all = new ArrayList<>();
        for (String ip : ips) {
            all.add(new HostAddress(NAME, InetAddress.getByName(ip)));
        }
        AddressRotation rotation = new AddressRotation(List.of(NAME), System::nanoTime, name -> all);
        Await.until("the name is resolved", () -> {
            rotation.refresh(Await.SOON);
            return rotation.known().order().equals(all);
        });
        return new HostChoice(
                rotation, e -> e.getErrorCode() > 0 ? Failure.REFUSED : Failure.UNREACHABLE, identities, connection -> {
                    reads.incrementAndGet();
                    return Optional.empty();
                });
    }

    private static long deadline() {
        return System.nanoTime() + Await.EVENTUALLY.toNanos();
    }

    private void open(HostChoice choice) throws SQLException {
        choice.open(deadline(), (host, deadline, atAllHosts) -> logIn());
    }

    private Login logIn() {
        logins.incrementAndGet();
        Object connection = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> method.getName().equals("close") ? closed.incrementAndGet() : 0);
        return new Login((Connection) connection, true);
    }

    @Test
    void aSlowLoginDoesNotSendTheClientToAnotherHost() throws Exception {
        try (ServerSocket accepting = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            HostPort slow = new HostPort("127.0.0.1", accepting.getLocalPort());
            HostChoice choice = new HostChoice(
                    new AddressRotation(List.of(slow, new HostPort("127.0.0.2", 1)), System::nanoTime),
                    e -> Failure.UNREACHABLE,
                    (connection, deadline) -> Optional.empty(),
                    connection -> Optional.empty());

            String chosen = choice.open(
                            deadline(),
                            (host, deadline, atAllHosts) -> new CompletableFuture<Login>()
                                    .completeOnTimeout(logIn(), host.name().equals(slow) ? 1 : 0, TimeUnit.SECONDS)
                                    .join())
                    .host();

            assertThat(chosen).isEqualTo(slow.toString());
        }
    }

    @Test
    void oneHostCostsNoFurtherRequest() throws Exception {
        open(choiceAmong("127.0.0.1"));
        open(choiceAmong("127.0.0.1", "::1"));

        assertThat(logins).hasValue(2);
        assertThat(reads).hasValue(0);
    }

    @Test
    void threeAddressesOfOneServerAreAskedAtOnceAndNotRead() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        identities = (connection, deadline) -> {
            asked.incrementAndGet();
            Await.until("all hosts are asked", () -> asked.get() == 3);
            return Optional.of("server");
        };

        open(choiceAmong("127.0.0.1", "127.0.0.2", "127.0.0.3"));

        assertThat(asked).hasValue(3);
        assertThat(reads).hasValue(0);
    }

    @Test
    void twoServersBehindOneNameAreCompared() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        identities = (connection, deadline) -> Optional.of("server " + asked.incrementAndGet());

        open(choiceAmong("127.0.0.1", "127.0.0.2"));

        assertThat(reads).hasPositiveValue();
    }

    @Test
    void serversThatHideTheirIdentityAreCompared() throws Exception {
        identities = (connection, deadline) -> {
            throw new SQLException("permission denied", "42501");
        };

        open(choiceAmong("127.0.0.1", "127.0.0.2"));

        assertThat(reads).hasPositiveValue();
    }

    @Test
    void aConnectionThatBreaksAfterTheLoginIsClosedAndNotUsed() throws Exception {
        identities = (connection, deadline) -> {
            throw new SQLException("reset", "08006");
        };
        HostChoice choice = choiceAmong("127.0.0.1", "127.0.0.2");

        assertThatThrownBy(() -> open(choice)).hasMessage("reset");
        assertThat(closed).hasValue(2);
    }

    @Test
    void hostsAreComparedAgainOnlyAfterADisconnect() throws Exception {
        HostChoice choice = choiceAmong("127.0.0.1", "127.0.0.2");

        open(choice);
        open(choice);
        Await.until("the spare connection is closed", () -> closed.get() == 1);
        assertThat(logins).hasValue(3);

        choice.reportDisconnected();
        open(choice);
        Await.until("the next spare connection is closed", () -> closed.get() == 2);
        assertThat(logins).hasValue(5);
    }

    @Test
    void theMostUsefulErrorIsReported() throws Exception {
        HostChoice choice = choiceAmong("127.0.0.1", "127.0.0.2");

        assertThatThrownBy(() -> choice.open(deadline(), (host, deadline, atAllHosts) -> {
                    throw host.toString().endsWith(".1")
                            ? new SQLException("down")
                            : new SQLException("wrong password", "28000", 1045);
                }))
                .hasMessage("wrong password");
    }
}
