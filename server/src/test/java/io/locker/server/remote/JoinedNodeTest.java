package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import io.locker.server.TestNodes;
import io.locker.server.engine.ServerLimits;
import io.locker.server.raft.LeaderPin;
import io.locker.testkit.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that was added later, and whose client ports are not in the other nodes' settings. */
@Timeout(120)
@Tag("ci")
final class JoinedNodeTest {
    private static final Duration SOON = Duration.ofSeconds(40);

    private final NodeAddress first = TestCluster.freeAddress();
    private final NodeAddress joined = TestCluster.freeAddress();
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path root;

    @Test
    void clientsThatKnowOnlyTheFirstNodeFindTheAddedOne() throws Exception {
        LockerOptions patient = LockerOptions.defaults().withLease(Duration.ofSeconds(30));
        ServerConfig.Cluster cluster =
                new ServerConfig.Cluster(List.of(first, joined), false, Duration.ofMillis(500), "");
        ServerConfig joining =
                new ServerConfig(root.resolve("joined"), joined, joined.host(), cluster, ServerLimits.defaults());
        try (LockerServer old = TestNodes.start(TestNodes.alone(root.resolve("first"), first))) {
            Await.get(old.ready(), SOON);
            try (LockerServer fresh = TestNodes.start(joining);
                    Locker locker = Locker.open("locker://" + first.grpc(), patient)) {
                Hold hold = locker.lock("a").acquire();
                LeaderPin pin = new LeaderPin();
                assertThat(pin.tryPin(old.log(), List.of(old.log()))).isTrue();
                Await.get(old.log().add(joined.peer()), SOON);
                assertThat(pin.tryPin(old.log(), List.of(old.log(), fresh.log())))
                        .isTrue();
                Await.get(old.log().transferTo(joined.peer()), SOON);
                Await.until("the node that joined serves", () -> fresh.status().serves());

                assertThat(locker.lock("b").acquire().token()).isGreaterThan(hold.token());
                assertThat(hold.isValid()).isTrue();
                String leaderUrl = "\"leaderUrl\":\"http://" + joined.http() + "\"";
                Await.until(
                        "the first node says " + leaderUrl, () -> cluster(first).contains(leaderUrl));
            }
        }
    }

    private String cluster(NodeAddress node) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + node.http() + "/v1/cluster"))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }
}
