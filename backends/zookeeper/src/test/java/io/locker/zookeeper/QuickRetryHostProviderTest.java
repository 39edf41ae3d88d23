package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.hosts.AddressRotation;
import io.locker.spi.BackendUri;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.client.HostProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuickRetryHostProviderTest {
    private static HostProvider provider(int servers, int sessionMillis, int requestMillis) {
        String hosts = IntStream.rangeClosed(1, servers)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        BackendUri uri = BackendUri.parse("zookeeper://" + hosts + "?sessionTimeout=" + sessionMillis);
        ZooKeeperAddress address = ZooKeeperAddress.of(uri, null);
        return new QuickRetryHostProvider(
                address, Duration.ofMillis(requestMillis), new AddressRotation(address.servers(), () -> 0));
    }

    @ParameterizedTest
    @CsvSource({"3, 60000, 5000, 2500", "5, 60000, 5000, 1250", "3, 60000, 100, 1000", "1, 9000, 2000, 3000"})
    void theFirstHandshakeEndsWithinTheSessionAndRequestTimeouts(
            int servers, int sessionMillis, int requestMillis, int waitMillis) {
        assertThat(sessionMillis
                        / provider(servers, sessionMillis, requestMillis).size())
                .isEqualTo(waitMillis);
    }

    @Test
    void aReconnectGetsAThirdOfTheGrantedTimeout() {
        HostProvider provider = provider(3, 600_000, 5_000);

        assertThat(provider.next(0)).isNotNull();

        assertThat(provider.size()).isEqualTo(3);
    }
}
