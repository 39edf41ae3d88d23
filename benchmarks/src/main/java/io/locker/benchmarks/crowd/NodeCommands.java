package io.locker.benchmarks.crowd;

import com.sun.management.OperatingSystemMXBean;
import io.locker.benchmarks.lab.ChildState;
import io.locker.benchmarks.lab.Command;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.server.http.HttpLimits;
import io.locker.server.http.UiSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The commands for a child process that runs one node and nothing else. */
final class NodeCommands {
    private NodeCommands() {}

    /** Makes the data of a new cluster from a back-up. */
    record Restore(String data, String address, String backup) implements Command<Boolean> {
        @Override
        public Boolean run(ChildState state) {
            ServerConfig config = alone(Path.of(data), NodeAddress.parse(address));
            ServerConfig.Cluster alone = config.cluster();
            ServerConfig named = new ServerConfig(
                    config.data(),
                    config.self(),
                    config.listen(),
                    new ServerConfig.Cluster(alone.nodes(), alone.founded(), alone.electionTimeout(), "restored"),
                    config.limits());
            LockerServer.restore(Path.of(backup), named);
            state.put(ServerConfig.class, data, named);
            return true;
        }
    }

    /** Starts the node, and waits until it serves. */
    record Start(String data, String address) implements Command<Boolean> {
        @Override
        public Boolean run(ChildState state) {
            LockerServer server = startUnprotected(state.find(ServerConfig.class, data)
                    .orElseGet(() -> alone(Path.of(data), NodeAddress.parse(address))));
            server.ready().join();
            state.put(LockerServer.class, "", server);
            return true;
        }
    }

    /** Measures one cost of the node. */
    record Ask(String question) implements Command<Long> {
        @Override
        public Long run(ChildState state) throws IOException {
            return switch (question) {
                case "heap" -> heap();
                case "most" -> most();
                case "resident" -> resident();
                case "processor" -> processor();
                case "collections" -> collections();
                case "snapshot" -> snapshot(state.get(LockerServer.class, ""));
                default -> throw new IOException("There is no such cost. question=" + question);
            };
        }
    }

    /** Returns the bytes that are left after a collection. */
    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Returns how many bytes of the heap were in use at most since this was asked last, garbage included. */
    private static long most() {
        long most = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getType() == MemoryType.HEAP) {
                most += pool.getPeakUsage().getUsed();
                pool.resetPeakUsage();
            }
        }
        return most;
    }

    /** Returns the bytes of this process that are in memory. */
    private static long resident() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (line.startsWith("VmRSS:")) {
                return 1_024 * Long.parseLong(line.replaceAll("[^0-9]", ""));
            }
        }
        throw new IOException("The operating system does not report the memory size of this process.");
    }

    /** Returns the nanoseconds of a processor that were used. */
    private static long processor() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    /** Returns the nanoseconds in which everything stood still for the collector. */
    private static long collections() {
        return 1_000_000
                * ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(collector -> Math.max(0, collector.getCollectionTime()))
                        .sum();
    }

    /** Returns how many nanoseconds a snapshot took. */
    private static long snapshot(LockerServer server) {
        long begin = System.nanoTime();
        server.log().snapshot().join();
        return System.nanoTime() - begin;
    }

    private static ServerConfig alone(Path data, NodeAddress self) {
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "");
        return new ServerConfig(data, self, self.host(), cluster, ServerLimits.defaults());
    }

    private static LockerServer startUnprotected(ServerConfig config) {
        SecurityConfig.Exposure local = new SecurityConfig.Exposure(false, Set.of(), UiSettings.Mode.OFF, false);
        SecurityConfig none =
                new SecurityConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), local);
        return LockerServer.start(config, none, HttpLimits.defaults());
    }
}
