package io.locker.etcd;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class EtcdProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new EtcdLaunchConfig(List.of(), 0, List.of());
    }
}
