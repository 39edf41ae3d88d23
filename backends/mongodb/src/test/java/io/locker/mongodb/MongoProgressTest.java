package io.locker.mongodb;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.MongoLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MongoProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return MongoLaunchConfig.PLAIN;
    }
}
