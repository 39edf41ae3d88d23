package io.locker.kubernetes;

import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.versioned.VersionedScaleContract;

/** Each test has a server of its own, because so many Leases would slow down the others, and take long to delete. */
final class KubernetesScaleTest extends VersionedScaleContract {
    @Override
    protected VersionedStoreSubject createSubject() {
        TestServer server = TestServers.own(KubernetesLaunchConfig.PLAIN);
        KubernetesTestStore store = new KubernetesTestStore(server);
        return new VersionedStoreSubject() {
            @Override
            public VersionedStore connect(TimeSource time) {
                return store.connect(time);
            }

            @Override
            public void close() {
                server.close();
            }
        };
    }
}
