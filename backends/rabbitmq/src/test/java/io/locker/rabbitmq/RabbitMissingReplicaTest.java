package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that has grown since the stream was made. */
@Tag("slow")
final class RabbitMissingReplicaTest {
    private final int epmdPort = TestServers.freePort();
    private final String name = "locker" + UUID.randomUUID().toString().substring(0, 8);

    private TestServer startNode(int number) {
        return TestServers.own(RabbitLaunchConfig.PLAIN
                .with(
                        "cluster_formation.peer_discovery_backend = classic_config",
                        "cluster_formation.classic_config.nodes.1 = " + name + "1@localhost",
                        "cluster_formation.classic_config.nodes.2 = " + name + number + "@localhost")
                .withVariables(
                        "RABBITMQ_NODENAME=" + name + number + "@localhost",
                        "RABBITMQ_ERLANG_COOKIE=" + name,
                        "ERL_EPMD_PORT=" + epmdPort));
    }

    @Test
    void aNodeWithoutAReplicaIsSkipped() {
        try (TestServer old = startNode(1);
                LogBackend first = RabbitTestStream.open(old.url(), Await.SOON);
                TestServer added = startNode(2)) {
            assertThatThrownBy(() -> RabbitTestStream.open(added.url(), Await.SOON))
                    .isInstanceOf(BackendUnavailableException.class);

            try (LogBackend second = RabbitTestStream.open(
                    "rabbitmq://127.0.0.1:" + added.port() + ",127.0.0.1:" + old.port() + "/", Await.SOON)) {
                assertThat(second.madeAt()).isEqualTo(first.madeAt());
            }
        }
    }
}
