package io.locker.benchmarks.crowd;

import io.locker.benchmarks.lab.ChildProcess;
import io.locker.server.NodeAddress;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A node in a process of its own. */
final class NodeProcess implements AutoCloseable {
    private final Path data;
    private final List<String> options;
    private final NodeAddress address;
    private ChildProcess process;

    private NodeProcess(Path data, List<String> options, NodeAddress address) throws IOException {
        this.data = data;
        this.options = options;
        this.address = address;
        process = begin();
    }

    static NodeProcess start(Path data, List<String> options) throws IOException {
        int peer = TestServers.freePort();
        return new NodeProcess(
                data, options, new NodeAddress("127.0.0.1", peer, TestServers.freePort(), TestServers.freePort()));
    }

    private ChildProcess begin() throws IOException {
        ChildProcess begun = ChildProcess.start(options);
        begun.call(new NodeCommands.Start(data.toString(), address.toString()));
        return begun;
    }

    /** Kills it, starts it anew, and returns how many nanoseconds it took until it served. */
    long restart() throws IOException {
        process.kill();
        long begin = System.nanoTime();
        process = begin();
        return System.nanoTime() - begin;
    }

    /**
     * Kills it, and begins another cluster with a back-up, with data of its own.
     *
     * @return how many nanoseconds it took until the data were made, and then until it served
     */
    List<Long> restore(Path backup) throws IOException {
        process.kill();
        long begin = System.nanoTime();
        Path fresh = data.resolveSibling("restored");
        process = ChildProcess.start(options);
        process.call(new NodeCommands.Restore(fresh.toString(), address.toString(), backup.toString()));
        long restored = System.nanoTime();
        process.call(new NodeCommands.Start(fresh.toString(), address.toString()));
        return List.of(restored - begin, System.nanoTime() - restored);
    }

    /** Returns where a back-up of it may be written. */
    Path backup() {
        return data.resolveSibling("backup");
    }

    String address() {
        return address.grpc();
    }

    /** Asks it what it costs. */
    long ask(String question) throws IOException {
        return process.call(new NodeCommands.Ask(question));
    }

    /** Returns how many bytes its snapshots have. */
    long snapshotBytes() throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve("snapshot"))) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
