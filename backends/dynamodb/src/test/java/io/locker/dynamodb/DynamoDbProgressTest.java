package io.locker.dynamodb;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.DynaliteLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class DynamoDbProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return DynaliteLaunchConfig.PLAIN;
    }
}
