package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.store.BulkWriteStore;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig.Topology;
import io.locker.testsupport.server.MongoRouterLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The smallest sharded cluster: a router, and a configuration server that is also its only shard. */
@Tag("slow")
final class MongoRouterTest {
    @Test
    void aClientBehindARouterSendsSeparateRequests() throws Exception {
        try (TestServer shard = startShard();
                TestServer router = TestServers.own(new MongoRouterLaunchConfig("locks/127.0.0.1:" + shard.port()));
                MongoTestStore place = new MongoTestStore(router.url())) {
            place.administer(new Document("transitionFromDedicatedConfigServer", 1));

            try (VersionedStore store = MongoTestStore.connect(place.address())) {
                assertThat(BulkWriteStore.isOfferedBy(store)).isFalse();
                assertThat(((BulkWriteStore) store).acceptsUnflushedWrites()).isFalse();
            }
            MongoTestStore.takeTurns(place.address());
        }
    }

    private static TestServer startShard() {
        TestServer server = TestServers.own(new MongoLaunchConfig(Topology.MEMBER, List.of("--configsvr")));
        try (MongoTestStore member = new MongoTestStore(server.url())) {
            member.administer(Document.parse("{replSetInitiate: {_id: 'locks', configsvr: true, members: [{_id: 0,"
                    + " host: '127.0.0.1:" + server.port() + "'}]}}"));
            Await.until(
                    Await.EVENTUALLY,
                    "the member is the primary",
                    () -> member.administer(new Document("hello", 1)).getBoolean("isWritablePrimary"));
            return server;
        } catch (RuntimeException | Error e) {
            server.close();
            throw e;
        }
    }
}
