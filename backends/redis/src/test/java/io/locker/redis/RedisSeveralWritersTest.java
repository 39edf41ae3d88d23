package io.locker.redis;

import io.locker.testsupport.SeveralWritersContract;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.util.List;

/** Two primaries of Redis in one address. */
final class RedisSeveralWritersTest extends SeveralWritersContract {
    @Override
    protected ServerLaunchConfig kind() {
        return RedisLaunchConfig.PLAIN;
    }

    @Override
    protected List<String> addresses() {
        return List.of("redis://HOSTS?prefix=NAME");
    }
}
