package io.locker.server.process;

import io.locker.server.NodeAddress;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A node with a heap that the test may change between its starts. */
final class NodeWithHeap implements ServerLaunchConfig {
    private final LockerNodeLaunchConfig kind;
    volatile String heap;

    NodeWithHeap(NodeAddress self, String heap) {
        kind = ProcessCluster.member(self, List.of(self));
        this.heap = heap;
    }

    @Override
    public String name() {
        return kind.name();
    }

    @Override
    public List<String> programs() {
        return kind.programs();
    }

    @Override
    public Optional<Path> unpack() {
        return kind.unpack();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return kind.command(instance).stream()
                .map(arg -> arg.startsWith("-Xmx") ? "-Xmx" + heap : arg)
                .toList();
    }

    @Override
    public Duration startsWithin() {
        return kind.startsWithin();
    }

    @Override
    public String url(int port) {
        return kind.url(port);
    }

    @Override
    public boolean isReady(int port) {
        return kind.isReady(port);
    }
}
