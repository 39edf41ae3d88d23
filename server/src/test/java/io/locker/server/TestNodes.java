package io.locker.server;

import io.locker.server.engine.ServerLimits;
import io.locker.server.http.HttpLimits;
import io.locker.server.http.UiSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Configures and starts nodes in this process. */
public final class TestNodes {

    private TestNodes() {}

    /** Returns the configuration of a standalone node. */
    public static ServerConfig alone(Path data, NodeAddress self) {
        return member(data, self, List.of(self));
    }

    /** Returns the configuration of an initial member of a new cluster. */
    public static ServerConfig member(Path data, NodeAddress self, List<NodeAddress> nodes) {
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(nodes, true, Duration.ofMillis(500), "");
        return new ServerConfig(data, self, self.host(), cluster, ServerLimits.defaults());
    }

    /** Returns settings without TLS or access control, for a node that accepts only local connections. */
    public static SecurityConfig unprotected() {
        return new SecurityConfig(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), exposure(false));
    }

    /** Returns the exposure of a node without the web page and without additional HTTP host names. */
    public static SecurityConfig.Exposure exposure(boolean insecure) {
        return new SecurityConfig.Exposure(insecure, Set.of(), UiSettings.Mode.OFF, false);
    }

    /** Starts a node without TLS or access control. */
    public static LockerServer start(ServerConfig config) {
        return start(config, unprotected());
    }

    public static LockerServer start(ServerConfig config, SecurityConfig security) {
        return LockerServer.start(config, security, HttpLimits.defaults());
    }
}
