package io.locker.cli.commands;

import io.locker.cli.demo.Demo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code locker demo}: shows with real processes what goes wrong without a lock, and what a lock does about it.
 *
 * <p>It ignores {@code LOCKER_AT}. The act on merging fails on {@code nis:}, which does not support merging.
 */
@Command(
        name = "demo",
        description = "Demonstrates locks, leases, fencing tokens and merging with real processes.",
        sortOptions = false)
final class DemoCommand implements Callable<Integer> {
    @Option(names = "--at", paramLabel = "ADDRESS", description = "The backend. Default: a temporary directory.")
    @Nullable
    String at;

    @Option(names = "--act", paramLabel = "N", description = "Show only this act, from 1 to 4.")
    @Nullable
    Integer act;

    @Option(names = "--json", description = "Print the events, one JSON object per line.")
    boolean json;

    @Option(names = "--svg", paramLabel = "FILE", description = "Write a timeline of the events to this file.")
    @Nullable
    Path svg;

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description = "Replay the output of --json instead of starting processes.")
    @Nullable
    Path replay;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Override
    public Integer call() throws InterruptedException, IOException {
        return Demo.run(new Demo.Options(at, act == null ? Demo.ALL_ACTS : act, json, svg, replay));
    }
}
