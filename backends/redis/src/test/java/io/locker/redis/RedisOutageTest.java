package io.locker.redis;

import io.locker.redis.support.RedisConsole;
import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.StuckLock;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The outage contract. The frozen node is a primary that a Sentinel replaces. */
@Tag("ci")
class RedisOutageTest extends OutageContract {
    @Override
    protected ServerLaunchConfig server() {
        return RedisLaunchConfig.PLAIN.with("--appendonly", "yes");
    }

    /** The tests share the server, so the pause after one test's restart would delay the others. */
    @Override
    protected String address(TestServer server) {
        return server.url() + "?maxGrantPause=0";
    }

    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        ask(server, "CLIENT", "PAUSE", "600000", "WRITE");
        return () -> ask(server, "CLIENT", "UNPAUSE");
    }

    @Override
    protected int openConnections(TestServer server, FaultProxy proxy) {
        try (RedisConsole console = RedisConsole.of(server.port())) {
            return Integer.parseInt(console.fact("clients", "connected_clients")) - 1;
        }
    }

    @Override
    protected int connectionLimit() {
        return 3;
    }

    @Override
    protected void closeIdleConnections(TestServer server, FaultProxy proxy) {
        ask(server, "CLIENT", "KILL", "USER", "default", "SKIPME", "yes");
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        ask(server, "ACL", "SETUSER", "app", "on", ">secret", "~*", "&*", "+@all");
        return Optional.of(new PasswordLogin(
                "redis://app@127.0.0.1:" + server.port() + "?maxGrantPause=0", server.port(), "secret"));
    }

    private static void ask(TestServer server, String... command) {
        try (RedisConsole console = RedisConsole.of(server.port())) {
            console.ask(command);
        }
    }

    @Override
    protected Optional<OutageCluster> startCluster() {
        TestServer primary = TestServers.own(RedisLaunchConfig.PLAIN.with("--repl-diskless-sync-delay", "0"));
        TestServer replica = TestServers.own(
                RedisLaunchConfig.PLAIN.with("--replicaof", "127.0.0.1", Integer.toString(primary.port())));
        TestServer sentinel = TestServers.own(new SentinelLaunchConfig(primary.port()));
        RedisSentinelTest.awaitReplica(primary, sentinel);
        return Optional.of(new OutageCluster(
                "redis-sentinel://127.0.0.1:" + sentinel.port() + "/0#mymaster",
                () -> {
                    RedisSentinelTest.awaitReplica(primary, sentinel);
                    primary.freeze();
                },
                () -> List.of(sentinel, replica, primary).forEach(TestServer::close)));
    }

    /** Another program has overwritten the lock's key, which fails its script. */
    @Override
    protected Optional<StuckLock.Fault> stuckLock(TestServer server) {
        return Optional.of(name -> {
            ask(server, "SET", "{locker}:l:" + name, "not a hash");
            return () -> ask(server, "DEL", "{locker}:l:" + name);
        });
    }
}
