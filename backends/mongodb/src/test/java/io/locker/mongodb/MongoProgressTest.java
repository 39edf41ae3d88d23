package io.locker.mongodb;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MongoProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return MongoLaunchConfig.PLAIN;
    }
}
