package io.locker.jdbc.postgresql;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class PostgresProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return PostgresLaunchConfig.PLAIN;
    }
}
