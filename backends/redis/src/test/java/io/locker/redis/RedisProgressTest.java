package io.locker.redis;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.RedisLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class RedisProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return RedisLaunchConfig.PLAIN;
    }
}
