package io.locker.testsupport.server;

import java.util.List;

/**
 * The launch configuration of the {@code mongos} beside the installed {@code mongod}.
 *
 * @param configServers the replica set with the cluster's configuration, as {@code NAME/HOST:PORT}
 */
public record MongoRouterLaunchConfig(String configServers) implements ServerLaunchConfig {
    @Override
    public String name() {
        return MongoLaunchConfig.PLAIN.name();
    }

    @Override
    public List<String> programs() {
        return MongoLaunchConfig.PLAIN.programs();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return List.of(
                instance.program().resolveSibling("mongos").toString(),
                "--configdb=" + configServers,
                "--bind_ip=127.0.0.1",
                "--port=" + instance.port(),
                "--nounixsocket",
                "--quiet");
    }

    @Override
    public String url(int port) {
        return MongoLaunchConfig.PLAIN.url(port);
    }
}
