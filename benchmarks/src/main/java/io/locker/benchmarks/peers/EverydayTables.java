package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the figures of the everyday benchmark in Markdown. */
final class EverydayTables {
    static final String NOT_MEASURED = "Not measured yet.";

    private static final String TWO_RUNS = " ‡";

    private final EverydayResults results;

    EverydayTables(EverydayResults results) {
        this.results = results;
    }

    /** Returns the tables by the names that mark their places on the page. */
    Map<String, String> all() {
        Map<String, String> tables = new LinkedHashMap<>();
        tables.put("summary", summary());
        tables.put("speedups", speedups("Locker / peer", Comparison.WITH_PEERS));
        tables.put("baseline", speedups("Locker / baseline", Comparison.WITH_BASELINE));
        tables.put("warm", warm());
        tables.put("costs", costs());
        tables.put("runs", runs());
        return tables;
    }

    /** Returns the tables of {@link FirstLockTrial} by the names that mark their places on the page. */
    Map<String, String> ofFirstLock() {
        Map<String, String> tables = new LinkedHashMap<>();
        tables.put("speedups", firstLock("Peer", Comparison.WITH_PEERS));
        tables.put("baseline", firstLock("Baseline", Comparison.WITH_BASELINE));
        tables.put("runs", runs());
        return tables;
    }

    private String firstLock(String other, List<Comparison> comparisons) {
        List<Comparison> measured = Comparison.measured(comparisons, results);
        List<List<String>> rows = new ArrayList<>();
        for (Comparison comparison : measured) {
            MedianAndRange ours = firstLock(comparison.ours());
            MedianAndRange peer = firstLock(comparison.peer());
            String speedup =
                    speedup(peer.median() / ours.median(), comparison.winner(results, ours.inverse(), peer.inverse()));
            rows.add(row(
                    comparison.label() + (comparison.isOfOneRun(results) ? "" : TWO_RUNS),
                    comparison.hasFailed(results),
                    Stream.of(ours.format("%,.0f"), peer.format("%,.0f"), speedup)));
        }
        for (Entrant alone : results.entrants()) {
            if (alone.isLocker()
                    && !alone.baseline()
                    && measured.stream().map(Comparison::ours).noneMatch(alone::equals)) {
                Stream<String> cells = Stream.of(firstLock(alone).format("%,.0f"), Report.UNKNOWN, Report.UNKNOWN);
                rows.add(row(alone.label(), results.hasFailed(alone), cells));
            }
        }
        return table(List.of("Locks", "Locker, ms", other + ", ms", other + " / Locker"), rows);
    }

    private MedianAndRange firstLock(Entrant entrant) {
        return results.get(entrant, Scenario.COLD, Figure.FIRST_LOCK_MILLIS);
    }

    private String summary() {
        List<Comparison> comparisons = Comparison.measured(Comparison.WITH_PEERS, results).stream()
                .filter(comparison -> !comparison.hasFailed(results))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        for (Scenario scenario : comparisons.isEmpty() ? List.<Scenario>of() : Scenario.WARM) {
            List<String> row = new ArrayList<>(List.of(scenario.title()));
            for (Comparison.Winner winner : Comparison.Winner.values()) {
                List<String> peers = comparisons.stream()
                        .filter(comparison -> comparison.winner(results, scenario) == winner)
                        .map(EverydayTables::peerOf)
                        .toList();
                row.add(peers.isEmpty() ? Report.UNKNOWN : String.join("; ", peers));
            }
            rows.add(row);
        }
        return table(List.of("Workload", "Locker is faster than", "Locker is slower than", "No winner against"), rows);
    }

    private static String peerOf(Comparison comparison) {
        boolean twoRows = comparison.peer().competitor() == Competitor.CURATOR;
        return comparison.peer().label()
                + (twoRows ? " (with " + comparison.ours().label() + ")" : "");
    }

    private String speedups(String title, List<Comparison> comparisons) {
        List<String> head = new ArrayList<>(List.of(title));
        Scenario.WARM.stream().map(Scenario::title).forEach(head::add);
        List<List<String>> rows = new ArrayList<>();
        for (Comparison comparison : Comparison.measured(comparisons, results)) {
            String label = comparison.label() + (comparison.isOfOneRun(results) ? "" : TWO_RUNS);
            rows.add(row(
                    label,
                    comparison.hasFailed(results),
                    Scenario.WARM.stream().map(scenario -> speedup(comparison, scenario))));
        }
        return table(head, rows);
    }

    private String speedup(Comparison comparison, Scenario scenario) {
        return speedup(comparison.speedup(results, scenario), comparison.winner(results, scenario));
    }

    private static String speedup(double speedup, Comparison.Winner winner) {
        String text = Comparison.format(speedup);
        return switch (winner) {
            case LOCKER -> text;
            case PEER -> "**" + text + "**";
            case NONE -> text.equals(Report.UNKNOWN) ? text : "(" + text + ")";
        };
    }

    private String warm() {
        return tableOfEntrants(
                List.of(
                        "Lock",
                        "1 thread, cycles/s",
                        "16 threads, cycles/s",
                        "Turns, holds/s",
                        "Gap, ms",
                        "Hand-overs, %",
                        "Fairness"),
                entrant -> Stream.of(
                        results.get(entrant, Scenario.NEW_NAMES_1, Figure.RATE).rate(),
                        results.get(entrant, Scenario.NEW_NAMES_16, Figure.RATE).rate(),
                        results.get(entrant, Scenario.TURNS, Figure.RATE).rate(),
                        results.get(entrant, Scenario.TURNS, Figure.GAP_MILLIS).format("%.2f"),
                        median(entrant, Scenario.TURNS, Figure.HAND_OVER_PERCENT, "%.0f"),
                        median(entrant, Scenario.TURNS, Figure.FAIRNESS, "%.2f")));
    }

    private String costs() {
        return Scenario.WARM.stream().map(this::costs).distinct().collect(Collectors.joining("\n\n"));
    }

    private String costs(Scenario scenario) {
        return tableOfEntrants(
                List.of(
                        "Lock (" + scenario.title() + ")",
                        "Requests",
                        "Bytes",
                        "Allocated bytes",
                        "Client, µs",
                        "Server, µs",
                        "Compilers, %"),
                entrant -> Stream.of(
                        median(entrant, scenario, Figure.REQUESTS, "%.2f"),
                        median(entrant, scenario, Figure.BYTES, "%,.0f"),
                        median(entrant, scenario, Figure.ALLOCATED_BYTES, "%,.0f"),
                        median(entrant, scenario, Figure.CLIENT_MICROS, "%,.0f"),
                        median(entrant, scenario, Figure.SERVER_MICROS, "%,.0f"),
                        median(entrant, scenario, Figure.COMPILER_PERCENT, "%.0f")));
    }

    private String median(Entrant entrant, Scenario scenario, Figure figure, String pattern) {
        return Report.format(pattern, results.get(entrant, scenario, figure).median());
    }

    private String runs() {
        Map<String, Set<String>> servers = new TreeMap<>();
        for (Entrant entrant : results.entrants()) {
            servers.computeIfAbsent(results.run(entrant), first -> new LinkedHashSet<>())
                    .add(results.hasFailed(entrant) ? "`" + entrant.title() + "` failed" : results.server(entrant));
        }
        List<List<String>> rows = new ArrayList<>();
        servers.forEach((run, used) -> rows.add(List.of(run, String.join("; ", used))));
        return table(List.of("Run", "Servers"), rows);
    }

    /** The baseline's figures are only in the file of figures. */
    private String tableOfEntrants(List<String> head, Function<Entrant, Stream<String>> cells) {
        return table(
                head,
                results.entrants().stream()
                        .filter(entrant -> !entrant.baseline())
                        .map(entrant -> row(entrant.label(), results.hasFailed(entrant), cells.apply(entrant)))
                        .toList());
    }

    private static List<String> row(String label, boolean failed, Stream<String> cells) {
        return Stream.concat(Stream.of(label), cells.map(cell -> failed ? EverydayResults.FAILED : cell))
                .toList();
    }

    private static String table(List<String> head, List<List<String>> rows) {
        return rows.isEmpty() ? NOT_MEASURED : Report.markdown(head, rows);
    }
}
