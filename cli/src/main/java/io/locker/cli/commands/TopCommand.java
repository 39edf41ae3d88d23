package io.locker.cli.commands;

import io.locker.api.BackendUnavailableException;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.cli.top.TopFrame;
import io.locker.cli.top.TopScreen;
import io.locker.spi.TimeSource;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.LockSource;
import io.locker.ui.model.Monitor;
import io.locker.ui.model.Search;
import io.locker.ui.model.View;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code locker top}: the overview of {@code locker ui} in a terminal. */
@Command(
        name = "top",
        description = "Shows a live view of the longest waits, wait cycles and failed jobs; q quits.",
        sortOptions = false)
final class TopCommand implements Callable<Integer> {
    private static final int DEFAULT_LOCKS = 20;
    private static final Duration STARTING = Duration.ofMillis(100);
    private static final Duration REFRESH = Duration.ofSeconds(1);

    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--once", description = "Print one plain frame. The default if the output is not a terminal.")
    boolean once;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The maximum number of locks. Default: 20, or all that fit.")
    @Nullable
    Integer limit;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TEXT",
            description = "List only locks whose name, client, purpose or mark contains this text.")
    String text = "";

    @Override
    public Integer call() throws InterruptedException {
        if (limit != null && limit < 1) {
            throw CommandException.usage("--limit must be at least 1. --limit=" + limit);
        }
        Optional<ClusterMonitor> cluster = Optional.ofNullable(MonitorSources.cluster(where));
        try (LockSource source = MonitorSources.locks(where)) {
            if (once || !TopScreen.isAvailable()) {
                View view = readOnce(source, cluster);
                new TopFrame(view, new Search(text), cluster.map(ClusterMonitor::read))
                        .lines(limit == null ? DEFAULT_LOCKS : limit)
                        .forEach(Terminal.out()::println);
            } else {
                MonitorSources.check(source);
                refresh(source, cluster);
            }
        }
        return ExitCode.OK;
    }

    /** A node without a leader refuses a read only as "not the leader", so the nodes must supply the reason. */
    private static View readOnce(LockSource source, Optional<ClusterMonitor> cluster) {
        try {
            return Monitor.readOnce(source, TimeSource.system());
        } catch (BackendUnavailableException e) {
            cluster.map(ClusterMonitor::read)
                    .flatMap(ClusterMonitor.Nodes::outage)
                    .ifPresent(Terminal::say);
            throw e;
        }
    }

    private void refresh(LockSource source, Optional<ClusterMonitor> cluster) throws InterruptedException {
        try (Monitor monitor = new Monitor(source);
                TopScreen screen = TopScreen.open()) {
            boolean quits = false;
            while (!quits && !Terminal.out().checkError()) {
                View view = monitor.look(null);
                TopFrame frame = new TopFrame(view, new Search(text), cluster.flatMap(ClusterMonitor::look));
                screen.draw((rows, columns) -> frame.lines(limit == null ? rows : limit, rows, columns));
                quits = screen.awaitQuit(view.state() == View.State.STARTING ? STARTING : REFRESH);
            }
        }
    }
}
