package program;

import java.util.Map;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

/** Locks in the Redis that the application reaches with Jedis. */
final class OnJedis implements Standalone {
    @Override
    public void check() throws Exception {
        SilentServer.expectOutage(
                Map.of("locker.use", "redis"),
                (context, port) -> context.registerBean(
                        JedisConnectionFactory.class,
                        () -> new JedisConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port))));
    }
}
