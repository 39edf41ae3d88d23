package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.TestNodes;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log of holds of a running node. */
@Timeout(120)
final class HoldLogTest {
    private final NodeAddress self = TestCluster.freeAddress();
    private final HttpClients.Client client = new HttpClients().at("http://" + self.http());
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @Test
    void eachHoldIsLoggedOnceWithHowItEnded(@TempDir Path root) throws Exception {
        try (LockerServer server = TestNodes.start(TestNodes.alone(root, self))) {
            Await.get(server.ready());
            HttpClients.Answer earlier = client.acquire("a", "\"ttl\":\"1h\",\"holder\":\"ann\"");
            server.logHolds(lines::add);

            String bob = "\"ttl\":\"1h\",\"holder\":\"bob\",\"requestId\":\"b\"";
            client.post("/v1/locks/a/ticket", "{" + bob + "}").with(202);
            client.release("a", earlier).with(200);
            client.acquire("a", bob);
            client.post("/v1/locks/a/break", "{\"reason\":\"stuck\"}").with(200);
            client.post("/v1/locks/a/acquire", "{\"ttl\":\"1s\",\"holder\":\"eve\"}");

            Await.until("the last hold expires", () -> lines.size() >= 5);
            assertThat(client.get("/metrics").body()).contains("\nlocker_sessions_expired_total 1\n");
        }

        assertThat(lines)
                .map(HttpClients::read)
                .map(line ->
                        line.path("event").asText() + " " + line.path("holder").asText())
                .containsExactly("released ann", "granted bob", "broken bob", "granted eve", "expired eve");
    }
}
