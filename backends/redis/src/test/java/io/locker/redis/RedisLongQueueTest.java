package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.QueueTrafficBytes;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the traffic between the server and clients that have already seen a long queue. */
@Tag("ci")
final class RedisLongQueueTest {
    @Test
    void noArrivalHandOverOrPollTransfersTheWholeQueue() throws InterruptedException {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
                FaultProxy proxy = new FaultProxy(server.port())) {
            String address = server.url().replace(":" + server.port(), ":" + proxy.port());

            QueueTrafficBytes traffic = QueueTrafficBytes.measure(proxy, address, 300);

            assertThat(List.of(traffic.arrival(), traffic.handOver(), traffic.poll()))
                    .allSatisfy(bytes -> assertThat(bytes).isLessThan(traffic.firstLook() / 2));
        }
    }
}
