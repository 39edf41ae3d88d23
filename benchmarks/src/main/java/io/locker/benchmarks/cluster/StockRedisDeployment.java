package io.locker.benchmarks.cluster;

import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;

/** One Redis with its own defaults, which loses all writes since its last snapshot when it is killed. */
public final class StockRedisDeployment implements Deployment {
    private final TestServer server = TestServers.own(RedisFileLaunchConfig.stock());

    /** Starts the server. */
    public StockRedisDeployment() {}

    @Override
    public String address() {
        return server.url();
    }

    @Override
    public List<TestServer> servers() {
        return List.of(server);
    }

    @Override
    public TestServer leader() {
        return server;
    }

    @Override
    public boolean isHealthy() {
        return TextRequest.redis(server, "PING").startsWith("+PONG");
    }
}
