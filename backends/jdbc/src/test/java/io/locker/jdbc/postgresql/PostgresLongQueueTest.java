package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testsupport.QueueTrafficBytes;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the traffic between the server and clients that have already seen a long queue. */
@Tag("ci")
final class PostgresLongQueueTest {
    @Test
    void aDifferentDocumentWithTheCachedRevisionIsDetected() {
        LockName name = new LockName("longqueue/restored");
        String queue = "locker 1" + "\nwait s/1 shared".repeat(100) + "\n";
        try (PostgresTestSchema testSchema = PostgresTestSchema.shared();
                StoreBackend store = testSchema.open()) {
            long revision = store.compareAndSet(new Swap(name, 0, queue, Taken.NOTHING, Set.of()))
                    .record()
                    .revision();
            testSchema.run("update SCHEMA.locker_lock set document = 'restored', written_at = 'epoch'");

            SwapResult result = store.compareAndSet(new Swap(name, revision, queue + "more", Taken.NOTHING, Set.of()));

            assertThat(result.applied()).isFalse();
            assertThat(result.record().document()).isEqualTo("restored");
        }
    }

    @Test
    void noArrivalHandOverOrPollTransfersTheWholeQueue() throws InterruptedException {
        TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
        try (PostgresTestSchema testSchema = PostgresTestSchema.on(server);
                FaultProxy proxy = new FaultProxy(server.port())) {
            String address = testSchema.address().replace(":" + server.port(), ":" + proxy.port());

            QueueTrafficBytes traffic = QueueTrafficBytes.measure(proxy, address, 300);

            assertThat(List.of(traffic.arrival(), traffic.handOver(), traffic.poll()))
                    .allSatisfy(bytes -> assertThat(bytes).isLessThan(traffic.firstLook() / 2));
        }
    }
}
