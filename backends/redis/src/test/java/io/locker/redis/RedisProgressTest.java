package io.locker.redis;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class RedisProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return RedisLaunchConfig.PLAIN;
    }
}
