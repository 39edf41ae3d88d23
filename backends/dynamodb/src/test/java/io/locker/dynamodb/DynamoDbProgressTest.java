package io.locker.dynamodb;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class DynamoDbProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return DynaliteLaunchConfig.PLAIN;
    }
}
