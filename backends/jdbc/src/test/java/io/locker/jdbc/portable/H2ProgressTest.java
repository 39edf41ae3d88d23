package io.locker.jdbc.portable;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class H2ProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new H2LaunchConfig();
    }
}
