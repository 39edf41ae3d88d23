package io.locker.kubernetes;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class KubernetesProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return KubernetesLaunchConfig.PLAIN;
    }

    @Override
    protected String address(TestServer server) {
        return new KubernetesTestStore(server).address();
    }
}
