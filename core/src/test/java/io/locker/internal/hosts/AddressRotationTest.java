package io.locker.internal.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class AddressRotationTest {
    private static final HostPort NAME = new HostPort("servers.test", 1);
    private static final HostPort LITERAL = new HostPort("127.0.0.9", 1);

    private final AtomicInteger lookUps = new AtomicInteger();
    private volatile CompletableFuture<List<HostAddress>> answer = new CompletableFuture<>();
    private final AddressRotation addresses = new AddressRotation(List.of(NAME, LITERAL), System::nanoTime, name -> {
        lookUps.incrementAndGet();
        return answer.join();
    });

    private static HostAddress at(int last) {
        return new HostAddress(NAME, new InetSocketAddress("127.0.0." + last, 1).getAddress());
    }

    private List<HostAddress> resolveTo(HostAddress... found) {
        answer.complete(List.of(found));
        answer = CompletableFuture.completedFuture(List.of(found));
        while (!addresses.known().order().containsAll(List.of(found))) {
            addresses.refresh(Duration.ofSeconds(1));
        }
        return addresses.known().order();
    }

    @Test
    void aHostNameIsReplacedByItsAddresses() {
        assertThat(resolveTo(at(1), at(2))).containsExactly(at(1), at(2), HostAddress.of(LITERAL));
    }

    @Test
    void aSilentAddressStaysLastWhenOthersChange() {
        assertThat(resolveTo(at(1), at(2), at(3))).startsWith(at(1));

        addresses.reportSilent(at(1).toString());

        assertThat(resolveTo(at(1), at(4), at(2))).containsExactly(at(2), at(4), HostAddress.of(LITERAL), at(1));
    }

    @Test
    void aSilentNameServerBlocksNoRoundAndIsAskedOnlyOnce() {
        for (int i = 0; i < 3; i++) {
            HostRotation.Round<HostAddress, IOException> round = addresses.round(System.nanoTime() + 30_000_000);
            assertThat(round.next()).isTrue();
            assertThat(round.host()).isEqualTo(HostAddress.of(NAME));
        }

        assertThat(lookUps).hasValueLessThanOrEqualTo(1);
        assertThat(resolveTo(at(1), at(2))).startsWith(at(1), at(2));
    }

    @Test
    void anAddressWithoutAServerDoesNotHideTheErrorOfAnother() {
        HostRotation.Round<HostAddress, IOException> round =
                new HostRotation<>(List.of(at(1), at(2), at(3)), () -> 0).round(1);
        IOException refused = new IOException(new ConnectException());
        IOException untrusted = new IOException("The certificate is not trusted.");

        for (IOException failure : List.of(refused, untrusted, refused)) {
            assertThat(round.next()).isTrue();
            round.failed(failure, HostRotation.Failure.UNREACHABLE);
        }

        assertThat(round.error()).isSameAs(untrusted);
    }
}
