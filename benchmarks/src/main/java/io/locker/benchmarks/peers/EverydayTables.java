package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the figures of the everyday benchmark as tables in Markdown, one for each question. */
final class EverydayTables {
    static final String NOT_MEASURED = "Not measured yet.";
    static final String FAILED = "failed";

    private static final String UNKNOWN = "-";
    private static final List<Workload> NEW_NAMES = List.of(Workload.NEW_NAMES_1, Workload.NEW_NAMES_16);

    private final EverydayResults results;

    EverydayTables(EverydayResults results) {
        this.results = results;
    }

    /** Returns the tables by the names that mark their places on the page. */
    Map<String, String> all() {
        Map<String, String> tables = new LinkedHashMap<>();
        tables.put("speedups", speedups());
        tables.put("new-names", newNames());
        tables.put("turns", turns());
        tables.put("cost-of-a-name", costs(NEW_NAMES));
        tables.put("cost-of-a-turn", costs(List.of(Workload.TURNS)));
        tables.put("runs", runs());
        return tables;
    }

    private String speedups() {
        List<List<String>> rows = new ArrayList<>();
        for (Comparison comparison : Comparison.measuredIn(results)) {
            List<String> row = new ArrayList<>(List.of(comparison.label()));
            for (Network network : Network.values()) {
                for (Workload workload : Workload.values()) {
                    double speedup = comparison.speedup(results, workload, network);
                    String text = Double.isFinite(speedup) ? Comparison.format(speedup) : UNKNOWN;
                    row.add(Comparison.peerWins(speedup) ? "**" + text + "**" : text);
                }
            }
            rows.add(comparison.hasFailed(results) ? failed(row) : row);
        }
        return table(head("Locker / peer", "new names, 1 thread", "16 threads", "turns"), rows);
    }

    private String newNames() {
        return tableOfLibraries(
                head("Cycles per second", "1 thread", "16 threads"),
                library -> Stream.of(Network.values())
                        .flatMap(network -> NEW_NAMES.stream()
                                .map(workload -> new MedianAndRange(
                                                results.get(library, workload, network, Figure.LEAST_RATE),
                                                results.get(library, workload, network, Figure.RATE),
                                                results.get(library, workload, network, Figure.GREATEST_RATE))
                                        .rate())));
    }

    private String turns() {
        return tableOfLibraries(
                head("Lock", "gap, ms", "fairness", "turns per second"),
                library -> Stream.of(Network.values())
                        .flatMap(network -> Stream.of(
                                format("%.2f", results.get(library, Workload.TURNS, network, Figure.GAP_MILLIS)),
                                format("%.2f", results.get(library, Workload.TURNS, network, Figure.FAIRNESS)),
                                format("%,.0f", results.get(library, Workload.TURNS, network, Figure.RATE)))));
    }

    private String costs(List<Workload> workloads) {
        List<String> head = List.of("Lock", "Requests", "Bytes", "Allocated bytes", "Client, µs", "Server, µs");
        return tableOfLibraries(
                head,
                library -> Stream.of(
                        cost(library, workloads, Network.DELAYED, Figure.REQUESTS),
                        cost(library, workloads, Network.DELAYED, Figure.BYTES),
                        cost(library, workloads, Network.LOOPBACK, Figure.ALLOCATED_BYTES),
                        cost(library, workloads, Network.LOOPBACK, Figure.CLIENT_MICROS),
                        cost(library, workloads, Network.LOOPBACK, Figure.SERVER_MICROS)));
    }

    private String cost(ComparedLibrary library, List<Workload> workloads, Network network, Figure figure) {
        String pattern = figure == Figure.REQUESTS ? "%.2f" : "%,.0f";
        return workloads.stream()
                .map(workload -> format(pattern, results.get(library, workload, network, figure)))
                .collect(Collectors.joining(" / "));
    }

    private String runs() {
        List<List<String>> rows = new ArrayList<>();
        results.runs()
                .forEach((conditions, libraries) -> rows.add(
                        List.of(titles(libraries), String.join("; ", results.servers(conditions)), conditions)));
        List<ComparedLibrary> missing = new ArrayList<>(Comparison.libraries());
        missing.removeAll(results.libraries());
        if (!missing.isEmpty() && !rows.isEmpty()) {
            rows.add(List.of(titles(missing), UNKNOWN, "not measured"));
        }
        return table(List.of("Rows", "Servers", "Run"), rows);
    }

    private String titles(List<ComparedLibrary> libraries) {
        return libraries.stream()
                .map(library -> "`" + library.title() + "`" + (results.hasFailed(library) ? " (" + FAILED + ")" : ""))
                .collect(Collectors.joining(", "));
    }

    /** Repeats the columns for each network. */
    private static List<String> head(String first, String... columns) {
        List<String> head = new ArrayList<>(List.of(first));
        for (String network : List.of("Loopback: ", "+" + Network.DELAY.toMillis() + " ms: ")) {
            head.add(network + columns[0]);
            head.addAll(List.of(columns).subList(1, columns.length));
        }
        return head;
    }

    private String tableOfLibraries(List<String> head, Function<ComparedLibrary, Stream<String>> cells) {
        return table(
                head,
                results.libraries().stream()
                        .map(library -> {
                            List<String> row = Stream.concat(Stream.of(library.label()), cells.apply(library))
                                    .toList();
                            return results.hasFailed(library) ? failed(row) : row;
                        })
                        .toList());
    }

    /** Keeps only the label of a row. */
    private static List<String> failed(List<String> row) {
        return Stream.concat(Stream.of(row.get(0)), row.stream().skip(1).map(cell -> FAILED))
                .toList();
    }

    private static String table(List<String> head, List<List<String>> rows) {
        return rows.isEmpty() ? NOT_MEASURED : Report.markdown(head, rows);
    }

    private static String format(String pattern, double figure) {
        return Double.isNaN(figure) ? UNKNOWN : String.format(Locale.ROOT, pattern, figure);
    }
}
