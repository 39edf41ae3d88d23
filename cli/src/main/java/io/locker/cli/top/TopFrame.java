package io.locker.cli.top;

import io.locker.api.JobState;
import io.locker.api.Liveness;
import io.locker.cli.support.Durations;
import io.locker.cli.support.HolderText;
import io.locker.cli.support.SafeText;
import io.locker.cli.support.TextWidth;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.Cycle;
import io.locker.ui.model.JobStatus;
import io.locker.ui.model.ObservedLock;
import io.locker.ui.model.Overview;
import io.locker.ui.model.Scan;
import io.locker.ui.model.Search;
import io.locker.ui.model.Since;
import io.locker.ui.model.View;
import io.locker.ui.model.WaitGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** One frame of {@code locker top} as plain text. What needs attention comes first, and the locks fill the rest. */
public final class TopFrame {
    private static final int MAX_CYCLES = 3;
    private static final int MAX_LISTED = 5;
    private static final int PARAGRAPH = 80;
    private static final int MIN_COLUMN = 12;

    /** In a plain frame, a longer name shifts the rest of its own row instead of widening the column. */
    private static final int MAX_COLUMN = 40;

    private static final String UNSEEN = "Unseen waiters: polls, upgrades, threads behind their own process.";
    private static final String UNORDERED = "It is not known which wait is the longest: those with >= began earlier.";
    private static final String NO_QUEUES = "Unseen waiters: all, because this backend has no queues.";

    private final View view;
    private final Overview all;
    private final Search search;
    private final Optional<ClusterMonitor.Nodes> nodes;

    /** Creates a frame. The search selects the listed locks; the nodes are empty if there are none, or none yet. */
    public TopFrame(View view, Search search, Optional<ClusterMonitor.Nodes> nodes) {
        this.view = view;
        this.all = view.overview();
        this.search = search;
        this.nodes = nodes;
    }

    /** Returns lines that are safe to print, with nothing cut. */
    public List<String> lines(int maxLocks) {
        return lines(maxLocks, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Returns lines that are safe to print and fit a screen. Sentences wrap, and whatever is cut says so. */
    public List<String> lines(int maxLocks, int rows, int columns) {
        List<String> sentences = new ArrayList<>();
        addStatus(sentences);
        nodes.ifPresent(read -> addNodes(sentences, read));
        addCycles(sentences, columns);
        addSelfWaits(sentences);
        addLeaderless(sentences);
        addJobs(sentences);
        List<String> lines = new ArrayList<>();
        sentences.forEach(sentence -> lines.addAll(TextWidth.wrap(SafeText.of(sentence), columns)));
        if (view.age().isPresent()) {
            List<String> footer = new ArrayList<>();
            if (!all.isOrderOfWaitsKnown()) {
                footer.addAll(TextWidth.wrap(UNORDERED, columns));
            }
            footer.addAll(TextWidth.wrap(view.hasQueues() ? UNSEEN : NO_QUEUES, columns));
            int room = rows - lines.size() - footer.size() - 3;
            addLocks(lines, Math.max(1, Math.min(maxLocks, room)), columns);
            lines.addAll(footer);
        }
        if (lines.size() > rows) {
            int omitted = lines.size() - rows + 1;
            lines.subList(rows - 1, lines.size()).clear();
            lines.add("... and " + count(omitted, "more line"));
        }
        return lines.stream()
                .map(line -> TextWidth.cut(SafeText.of(line), columns))
                .toList();
    }

    private void addStatus(List<String> lines) {
        lines.add(view.address()
                + switch (view.state()) {
                    case STARTING -> "  connecting";
                    case CHECKING -> "  checking for cycles and elections without a leader";
                    case LIVE, UNAVAILABLE -> "";
                });
        view.error().ifPresent(error -> {
            lines.add("UNAVAILABLE: "
                    + nodes.flatMap(ClusterMonitor.Nodes::outage).orElse(error));
            view.age().ifPresent(age -> lines.add("Showing the last known state. age=" + Durations.describe(age)));
        });
        if (view.age().isEmpty()) {
            return;
        }
        lines.add(String.join(
                ", ",
                count(all.locks().size(), "lock"),
                view.hasQueues() ? all.blockedWaiters() + " waiting" : "waiters unknown",
                count(all.deadHolders(), "dead holder"),
                count(all.clients().size(), "client"),
                count(all.elections().size(), "election"),
                count(all.shardGroups().size(), "shard group"),
                count(all.jobs().size(), "job")));
        Scan scan = all.scan();
        if (!scan.complete() && scan.readUpTo() != null) {
            lines.add("The scan of the locks is not complete yet. read=" + scan.read() + " upTo=" + scan.readUpTo());
        }
        if (scan.omitted() > 0) {
            lines.add("Some locks are omitted because there are too many. omitted=" + scan.omitted());
        }
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static void addNodes(List<String> lines, ClusterMonitor.Nodes read) {
        lines.add("");
        if (read.error() != null) {
            lines.add("The nodes cannot be read: " + read.error());
        }
        if (read.unhealthy() > 0) {
            lines.add("UNHEALTHY: " + read.unhealthy() + " of "
                    + count(read.items().size(), "node"));
        }
        for (ClusterMonitor.Node node : read.items()) {
            Optional<Long> lag = Optional.ofNullable(node.numbers()).map(ClusterMonitor.Numbers::lag);
            lines.add("Node " + node.name() + "  " + node.label()
                    + lag.map(entries -> " lag=" + entries).orElse("")
                    + (node.detail() == null ? "" : "  " + node.detail()));
        }
    }

    private void addCycles(List<String> lines, int columns) {
        List<Cycle> cycles = all.graph().cycles();
        for (Cycle cycle : cycles.subList(0, Math.min(MAX_CYCLES, cycles.size()))) {
            lines.add("");
            lines.add(cycle.isLikelyDeadlock() ? "CYCLE, likely a deadlock" : "CYCLE, possibly a deadlock");
            cycle.edges().forEach(edge -> lines.add("  " + edge(edge)));
            lines.addAll(TextWidth.wrap("  " + cycle.explanation(), Math.min(PARAGRAPH, columns)));
        }
        if (cycles.size() > MAX_CYCLES) {
            lines.add("... and " + count(cycles.size() - MAX_CYCLES, "more cycle"));
        }
    }

    private static String edge(WaitGraph.Edge edge) {
        String from = HolderText.who(edge.from().name(), "");
        String to = HolderText.who(edge.to().name(), "");
        if (edge.waiting() == null) {
            return from + " runs " + to;
        }
        return from + " waits for " + edge.waiting().lock()
                + (edge.reason() == WaitGraph.Reason.HOLDS ? ", held by " : ", behind ") + to;
    }

    private void addSelfWaits(List<String> lines) {
        addList(
                lines,
                all.graph().selfWaits(),
                "such name",
                wait -> "UNCLEAR: " + HolderText.who(wait.client(), "")
                        + " waits for " + count(wait.locks().size(), "lock") + " held under the same name, such as "
                        + wait.locks().getFirst()
                        + ". A deadlock among the threads or clients of one name looks like this.");
    }

    private void addLeaderless(List<String> lines) {
        addList(
                lines,
                all.leaderless(),
                "such election",
                lock -> "NO LEADER in election " + lock.name() + " for "
                        + time(lock.leaderless().orElseThrow()) + ", "
                        + count(lock.waiters().size(), "candidate") + " waiting");
    }

    private void addJobs(List<String> lines) {
        addList(lines, all.jobs().stream().filter(JobStatus::needsAttention).toList(), "failing job", this::job);
        addList(
                lines,
                all.jobs().stream()
                        .filter(job -> job.state() == JobState.RUNNING)
                        .toList(),
                "running job",
                this::job);
        addList(
                lines,
                all.jobs().stream()
                        .filter(job -> job.isPaused() && !job.needsAttention() && !job.running())
                        .toList(),
                "paused job",
                this::job);
    }

    private String job(JobStatus job) {
        String detail = job.detail(view, holder -> HolderText.who(holder, ""));
        String state = job.state() == JobState.UNKNOWN ? "NEW" : job.state().name();
        return state + " job " + job.history().job() + (detail.isEmpty() ? "" : ": " + detail);
    }

    private static <T> void addList(List<String> lines, List<T> items, String noun, Function<T, String> format) {
        if (!items.isEmpty()) {
            lines.add("");
        }
        items.stream().limit(MAX_LISTED).map(format).forEach(lines::add);
        if (items.size() > MAX_LISTED) {
            lines.add("... and " + count(items.size() - MAX_LISTED, "more " + noun));
        }
    }

    private void addLocks(List<String> lines, int max, int columns) {
        List<ObservedLock> matches =
                all.locks().stream().filter(lock -> search.matches(lock, view)).toList();
        lines.add("");
        if (matches.isEmpty()) {
            lines.add("No locks were found"
                    + (view.address().matches("lockers?:.*") ? " among the names that this user may inspect." : "."));
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("LOCK", "QUEUE", "LONGEST WAIT", "HELD FOR", "HOLDER"));
        matches.stream().limit(max).map(this::row).forEach(rows::add);
        lines.addAll(table(rows, columns));
        if (matches.size() > max) {
            lines.add("... and " + count(matches.size() - max, "more lock"));
        }
    }

    private List<String> row(ObservedLock lock) {
        return List.of(
                SafeText.of(lock.name().value()),
                lock.waiters().isEmpty() ? "-" : Integer.toString(lock.waiters().size()),
                lock.longestWait().map(this::time).orElse("-"),
                lock.holders().isEmpty() ? "-" : time(lock.holders().getFirst().since()),
                notes(lock) + holders(lock));
    }

    private String notes(ObservedLock lock) {
        return (all.graph().isInCycle(lock.name()) ? "[cycle] " : "")
                + (lock.leaderless().isPresent() ? "[no leader] " : "")
                + (lock.deadHolders() == 0
                        ? ""
                        : lock.holders().size() == 1 ? "[dead] " : "[" + lock.deadHolders() + " dead] ")
                + (lock.kind() == ObservedLock.Kind.LOCK
                        ? ""
                        : "[" + lock.kind().name().toLowerCase(Locale.ROOT) + "] ");
    }

    private static String holders(ObservedLock lock) {
        if (lock.holders().isEmpty()) {
            return "free";
        }
        ObservedLock.Holder first = lock.holders().getFirst();
        String liveness = first.who().liveness() == Liveness.UNKNOWN ? ", liveness unknown" : "";
        return HolderText.who(first.who().client().name(), first.who().purpose())
                + (first.released() ? ", released" : liveness)
                + (first.kept() ? ", kept" : "")
                + (lock.holders().size() == 1
                        ? ""
                        : " and " + count(lock.holders().size() - 1, "other"));
    }

    private String time(Since since) {
        Duration elapsed = view.elapsed(since);
        return (since.atLeast() ? ">= " : "") + (elapsed.toSeconds() == 0 ? "0 s" : Durations.describe(elapsed));
    }

    /** On a narrow screen, the names leave some room for the last column, which has the holder. */
    private static List<String> table(List<List<String>> rows, int columns) {
        int[] widths = IntStream.range(0, rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> TextWidth.of(row.get(column)))
                        .max()
                        .orElse(0))
                .toArray();
        int others = IntStream.of(widths).skip(1).map(width -> width + 2).sum();
        int nameRoom = Math.max(Math.max(MIN_COLUMN, columns / 4), columns - others);
        widths[0] = Math.min(widths[0], columns == Integer.MAX_VALUE ? MAX_COLUMN : nameRoom);
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String cell = column == 0 ? TextWidth.cutMiddle(row.getFirst(), nameRoom) : row.get(column);
                line.append(TextWidth.pad(cell, widths[column])).append("  ");
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
