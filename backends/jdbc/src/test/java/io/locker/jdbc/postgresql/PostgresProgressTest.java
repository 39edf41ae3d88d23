package io.locker.jdbc.postgresql;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.PostgresLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class PostgresProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return PostgresLaunchConfig.PLAIN;
    }
}
