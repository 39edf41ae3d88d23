package program;

import io.locker.guards.StaleTokenException;
import io.locker.guards.redis.RedisCommand;
import io.locker.guards.redis.RedisGuard;
import java.util.List;

/** The guard of Redis, which leaves it to the application's client to send its scripts. */
final class InRedis implements Standalone {
    @Override
    public void check() throws Exception {
        RedisGuard refusing = new RedisGuard(script -> List.of(0L, "" + Main.NEWER.token()));
        StaleTokenException refusal = Expect.failure(
                StaleTokenException.class, () -> refusing.run(Main.OLDER, RedisCommand.of("SET", "stock", "1")));
        Expect.equal(Main.NEWER.token(), refusal.seen());
    }
}
