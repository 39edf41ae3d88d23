package io.locker.jdbc.mysql;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.MariaDbLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MariaDbProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new MariaDbLaunchConfig();
    }
}
