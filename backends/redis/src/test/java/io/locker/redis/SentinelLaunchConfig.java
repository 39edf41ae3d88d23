package io.locker.redis;

import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.util.List;

/**
 * A Sentinel that monitors, with a quorum of one, the primary {@code mymaster}.
 *
 * @param watched the port of the primary
 */
record SentinelLaunchConfig(int watched) implements ServerLaunchConfig {
    @Override
    public String name() {
        return "redis";
    }

    @Override
    public List<String> programs() {
        return RedisLaunchConfig.PLAIN.programs();
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        String configuration = String.join(
                "\\n",
                "port " + instance.port(),
                "bind 127.0.0.1",
                "dir " + instance.directory(),
                "sentinel monitor mymaster 127.0.0.1 " + watched + " 1",
                "sentinel down-after-milliseconds mymaster 1000",
                "sentinel failover-timeout mymaster 10000",
                "");
        return List.of(List.of("sh", "-c", "printf '" + configuration + "' > sentinel.conf"));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return List.of(
                instance.program().toString(),
                instance.directory().resolve("sentinel.conf").toString(),
                "--sentinel");
    }

    @Override
    public String url(int port) {
        return "redis://127.0.0.1:" + port;
    }

    @Override
    public boolean isReady(int port) {
        return RedisLaunchConfig.PLAIN.isReady(port);
    }
}
