package io.locker.kubernetes;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.KubernetesLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import io.locker.testkit.server.TestServer;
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
