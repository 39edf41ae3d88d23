package program;

import java.util.Map;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Locks in the Redis that the application reaches with Lettuce. */
final class OnLettuce implements Standalone {
    @Override
    public void check() throws Exception {
        SilentServer.expectOutage(
                Map.of("locker.use", "redis"),
                (context, port) -> context.registerBean(
                        LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("127.0.0.1", port)));
    }
}
