package io.locker.jdbc.mysql;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MariaDbProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new MariaDbLaunchConfig();
    }
}
