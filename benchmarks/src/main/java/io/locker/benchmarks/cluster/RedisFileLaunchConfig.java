package io.locker.benchmarks.cluster;

import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A Redis server or a Sentinel with a configuration file. A failover rewrites that file, so that the server keeps its
 * new role when it restarts.
 *
 * @param settings the lines of the file, apart from the address and the directory
 * @param flags the options that follow the file on the command line
 */
record RedisFileLaunchConfig(List<String> settings, List<String> flags) implements ServerLaunchConfig {
    /** Returns a server that keeps its data when its process is killed. */
    static RedisFileLaunchConfig server(String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.add("appendonly yes");
        return new RedisFileLaunchConfig(all, List.of());
    }

    /** Returns a server with Redis's own defaults, so without an append-only file. */
    static RedisFileLaunchConfig stock(String... settings) {
        return new RedisFileLaunchConfig(List.of(settings), List.of());
    }

    static RedisFileLaunchConfig sentinel(String... settings) {
        return new RedisFileLaunchConfig(List.of(settings), List.of("--sentinel"));
    }

    @Override
    public String name() {
        return RedisLaunchConfig.PLAIN.name();
    }

    @Override
    public List<String> programs() {
        return RedisLaunchConfig.PLAIN.programs();
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        List<String> lines =
                new ArrayList<>(List.of("bind 127.0.0.1", "port " + instance.port(), "dir " + instance.directory()));
        lines.addAll(settings);
        try {
            Files.write(file(instance), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> command = new ArrayList<>(
                List.of(instance.program().toString(), file(instance).toString()));
        command.addAll(flags);
        return command;
    }

    private static Path file(ServerInstance instance) {
        return instance.directory().resolve("redis.conf");
    }

    @Override
    public String url(int port) {
        return RedisLaunchConfig.PLAIN.url(port);
    }

    @Override
    public boolean isReady(int port) {
        return RedisLaunchConfig.PLAIN.isReady(port);
    }
}
