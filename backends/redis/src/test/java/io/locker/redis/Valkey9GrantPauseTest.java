package io.locker.redis;

import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.ServerVersion;
import org.junit.jupiter.api.Tag;

/** The pause of grants on Valkey 9. */
@Tag("slow")
final class Valkey9GrantPauseTest extends RedisGrantPauseTest {
    @Override
    ServerLaunchConfig version(RedisLaunchConfig config) {
        return new ServerVersion(ServerVersion.VALKEY_9.name(), ServerVersion.VALKEY_9.program(), config);
    }
}
