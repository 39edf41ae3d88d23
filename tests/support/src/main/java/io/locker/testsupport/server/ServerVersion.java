package io.locker.testsupport.server;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A further version of a server, which {@code .ci/provision --full} installs. It is a kind of its own, and no other
 * installed version stands in for it.
 *
 * @param name the kind, which is also the name of its directory
 * @param program the program's path in that directory
 * @param config how to start any version of the server
 */
public record ServerVersion(String name, String program, ServerLaunchConfig config) implements ServerLaunchConfig {
    private static final String HOME = "/opt/locker-test/";

    /** PostgreSQL 18. */
    public static final ServerVersion POSTGRESQL_18 =
            new ServerVersion("postgresql18", "bin/postgres", PostgresLaunchConfig.PLAIN);

    /** Redis 8. */
    public static final ServerVersion REDIS_8 =
            new ServerVersion("redis8", "bin/redis-server", RedisLaunchConfig.PLAIN);

    /** Valkey 9. */
    public static final ServerVersion VALKEY_9 =
            new ServerVersion("valkey9", "bin/valkey-server", RedisLaunchConfig.PLAIN);

    /** MongoDB 6, as a replica set with one member. */
    public static final ServerVersion MONGODB_6 = new ServerVersion("mongodb6", "bin/mongod", MongoLaunchConfig.PLAIN);

    /** RabbitMQ 4, on the Erlang that is installed with it. */
    public static final ServerVersion RABBITMQ_4 = new ServerVersion(
            "rabbitmq4",
            "lib/rabbitmq/sbin/rabbitmq-server",
            RabbitLaunchConfig.PLAIN.withVariables("PATH=" + HOME + "rabbitmq4/bin:" + System.getenv("PATH")));

    @Override
    public List<String> programs() {
        return List.of(HOME + name + "/" + program);
    }

    @Override
    public List<String> version(Path found) {
        return config.version(found);
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        return config.prepare(instance);
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return config.command(instance);
    }

    @Override
    public String url(int port) {
        return config.url(port);
    }

    @Override
    public boolean isReady(int port) {
        return config.isReady(port);
    }

    @Override
    public Duration startsWithin() {
        return config.startsWithin();
    }
}
