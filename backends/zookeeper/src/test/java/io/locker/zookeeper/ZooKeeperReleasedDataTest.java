package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.net.URLEncoder;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** Loads the znodes that each release wrote into a server, and reads them. */
@Tag("ci")
class ZooKeeperReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("values.txt")
    void theLocksAreRead(String release) throws Exception {
        ReleasedData data = ReleasedData.named(release);
        String url = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url();
        String root = "/released-" + UUID.randomUUID();
        try (ZooKeeperConnection console = new ZooKeeperConnection(
                ZooKeeperAddress.of(BackendUri.parse(url), null), Await.SOON, TimeSource.system())) {
            console.client(console.deadline())
                    .multi(data.values().stream()
                            .map(stored -> Op.create(
                                    root + stored.key(),
                                    stored.value().getBytes(UTF_8),
                                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                    CreateMode.PERSISTENT))
                            .toList());
        }

        try (StoreBackend store = ZooKeeperTestStore.open(url + root, Await.SOON)) {
            data.assertMatches(store, name -> "/locks/" + URLEncoder.encode(name.value(), UTF_8));
        }
    }
}
