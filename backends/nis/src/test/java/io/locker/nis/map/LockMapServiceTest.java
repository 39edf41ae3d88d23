package io.locker.nis.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.nis.rpc.Deadline;
import io.locker.nis.rpc.RpcConnection;
import io.locker.nis.rpc.RpcServer;
import io.locker.nis.rpc.XdrReader;
import io.locker.nis.rpc.XdrWriter;
import io.locker.nis.rpc.YpConstants;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the edge cases of the map server over sockets. The tests of the command read it with the real NIS tools. */
class LockMapServiceTest {
    private final Locker locker = Locker.open(
            "memory:" + UUID.randomUUID(),
            LockerOptions.defaults().withLease(Duration.ofMinutes(10)).withHolder("ann"));
    private final List<Hold> holds = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private boolean isAllowed = true;

    @AfterEach
    void close() {
        holds.forEach(Hold::close);
        locker.close();
    }

    private void hold(String name, String purpose) throws InterruptedException {
        holds.add(locker.lock(name).acquire(AcquireOptions.defaults().purpose(purpose)));
    }

    private XdrReader call(int procedure, String... arguments) throws IOException {
        HostPort address = new HostPort("127.0.0.1", TestServers.freePort());
        Deadline deadline = Deadline.after(Duration.ofMinutes(2), TimeSource.system());
        RpcServer server = RpcServer.start(
                new LockMapService(locker, "d", "here", warnings::add).servedTo(client -> isAllowed),
                new InetSocketAddress(address.host(), address.port()));
        try (server;
                RpcConnection connection = RpcConnection.open(YpConstants.YPSERV, address, deadline)) {
            return connection.call(procedure, new XdrWriter().strings(arguments), deadline);
        }
    }

    private static String keyOf(XdrReader entry) throws IOException {
        assertThat(entry.readInt()).isEqualTo(YpConstants.TRUE);
        assertThat(entry.readString()).contains("holder=ann");
        return entry.readString();
    }

    @Test
    void anIterationContinuesAfterAKeyThatWasRemoved() throws Exception {
        hold("a", "");
        hold("c", "");

        assertThat(keyOf(call(YpConstants.FIRST, "d", LockMap.NAME))).isEqualTo("a");
        assertThat(keyOf(call(YpConstants.NEXT, "d", LockMap.NAME, "b"))).isEqualTo("c");
        assertThat(call(YpConstants.NEXT, "d", LockMap.NAME, "c").readInt()).isEqualTo(YpConstants.NOMORE);
    }

    @Test
    void theWholeMapHasEachKeyOfEveryPageOnce() throws Exception {
        for (int i = 100; i < 350; i++) {
            hold("n" + i, "");
        }

        XdrReader all = call(YpConstants.ALL, "d", LockMap.NAME);

        for (int i = 100; i < 350; i++) {
            assertThat(all.readInt()).isOne();
            assertThat(keyOf(all)).isEqualTo("n" + i);
        }
        assertThat(List.of(all.readInt(), all.readInt())).containsExactly(1, YpConstants.NOMORE);
    }

    @Test
    void anOversizedMapIsAnErrorAndNotAPartialResult() throws Exception {
        for (int i = 0; i < 1000; i++) {
            hold("ü".repeat(250) + i, "€".repeat(200));
        }

        XdrReader all = call(YpConstants.ALL, "d", LockMap.NAME);

        assertThat(List.of(all.readInt(), all.readInt())).containsExactly(1, YpConstants.YPERR);
        assertThat(warnings).singleElement().asString().contains("too large");
    }

    @Test
    void aLongValueIsCutBetweenCharacters() throws Exception {
        hold("ü".repeat(250), "€".repeat(200));

        String value = new LockMap(locker).get("ü".repeat(250)).orElseThrow();

        assertThat(value).endsWith("€...");
        assertThat(value.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(1022, 1024);
    }

    @Test
    void aMissingDomainMapOrKeyGetsItsOwnStatus() throws IOException {
        assertThat(call(YpConstants.MATCH, "other", LockMap.NAME, "a").readInt())
                .isEqualTo(YpConstants.NODOM);
        assertThat(call(YpConstants.MATCH, "d", "other", "a").readInt()).isEqualTo(YpConstants.NOMAP);
        assertThat(call(YpConstants.MATCH, "d", LockMap.NAME, "free").readInt()).isEqualTo(YpConstants.NOKEY);
        assertThat(call(YpConstants.MATCH, "d", LockMap.NAME, "no\nname").readInt())
                .isEqualTo(YpConstants.NOKEY);
        assertThatThrownBy(() -> call(6)).hasMessageEndingWith("status=3");
        assertThatThrownBy(() -> call(YpConstants.MATCH, "d")).hasMessageEndingWith("status=4");
    }

    @Test
    void aCallThatIsTooLongEndsItsConnection() {
        assertThatIOException().isThrownBy(() -> call(YpConstants.MATCH, "d", LockMap.NAME, "x".repeat(5000)));
    }

    @Test
    void aClientThatIsNotAllowedGetsNoAnswer() {
        isAllowed = false;

        assertThatIOException().isThrownBy(() -> call(YpConstants.NULL));
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.0/25, 192.0.2.127, true",
        "192.0.2.0/25, 192.0.2.128, false",
        "192.0.2.1/32, 192.0.2.1, true",
        "0.0.0.0/0, 192.0.2.1, true",
        "0.0.0.0/0, ::2, false"
    })
    void aSubnetContainsExactlyTheAddressesWithItsPrefix(String subnet, String address, boolean inside)
            throws IOException {
        assertThat(Subnet.parse(subnet).contains(InetAddress.getAllByName(address)[0]))
                .isEqualTo(inside);
    }
}
