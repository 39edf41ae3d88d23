package io.locker.redis;

import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.ServerVersion;
import org.junit.jupiter.api.Tag;

/** The pause of grants on Redis 8. */
@Tag("slow")
final class Redis8GrantPauseTest extends RedisGrantPauseTest {
    @Override
    ServerLaunchConfig version(RedisLaunchConfig config) {
        return new ServerVersion(ServerVersion.REDIS_8.name(), ServerVersion.REDIS_8.program(), config);
    }
}
