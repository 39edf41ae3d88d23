package io.locker.benchmarks.peers;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The figures of the everyday benchmark. They can come from several runs, and are stored as tab-separated values. */
final class EverydayResults {
    private static final List<Figure> FIGURES = List.of(Figure.values());
    /** The columns before the figures. */
    private static final List<String> LABELS = List.of("LIBRARY", "WORKLOAD", "NETWORK", "SERVER", "CONDITIONS");

    private static final MathContext DIGITS = new MathContext(5);

    private final Map<Cell, Entry> entries = new TreeMap<>(
            Comparator.comparing(Cell::library).thenComparing(Cell::workload).thenComparing(Cell::network));

    /** One library with one workload on one network. */
    record Cell(ComparedLibrary library, Workload workload, Network network) {
        @Override
        public String toString() {
            return library.title() + " " + workload + " " + network;
        }
    }

    private record Entry(Map<Figure, Double> figures, String server, String conditions) {}

    /** Replaces the figures of a cell. They are rounded at once, so that reading them back changes no table. */
    void put(Cell cell, Map<Figure, Double> figures, String server, String conditions) {
        Map<Figure, Double> rounded = new EnumMap<>(Figure.class);
        figures.forEach((figure, value) ->
                rounded.put(figure, BigDecimal.valueOf(value).round(DIGITS).doubleValue()));
        entries.put(cell, new Entry(rounded, server, conditions));
    }

    /** Records that a library has failed. It loses its earlier figures, which may be those of other code. */
    void putFailure(ComparedLibrary library, String conditions) {
        for (Workload workload : Workload.values()) {
            for (Network network : Network.values()) {
                put(new Cell(library, workload, network), Map.of(), "failed", conditions);
            }
        }
    }

    boolean hasFailed(ComparedLibrary library) {
        return entries.entrySet().stream()
                .anyMatch(entry -> entry.getKey().library == library
                        && entry.getValue().figures.isEmpty());
    }

    /** Returns a figure, or NaN if it was not measured. */
    double get(ComparedLibrary library, Workload workload, Network network, Figure figure) {
        Entry entry = entries.get(new Cell(library, workload, network));
        return entry == null ? Double.NaN : entry.figures.getOrDefault(figure, Double.NaN);
    }

    /** Returns the libraries that have figures or have failed. */
    List<ComparedLibrary> libraries() {
        return entries.keySet().stream().map(Cell::library).distinct().toList();
    }

    /** Returns the libraries of each run, by the conditions of the run. */
    Map<String, List<ComparedLibrary>> runs() {
        Map<String, List<ComparedLibrary>> runs = new LinkedHashMap<>();
        entries.forEach((cell, entry) -> runs.computeIfAbsent(entry.conditions, first -> new ArrayList<>())
                .add(cell.library));
        runs.replaceAll((conditions, all) -> all.stream().distinct().toList());
        return runs;
    }

    /** Returns the descriptions of the servers of one run. */
    List<String> servers(String conditions) {
        return entries.values().stream()
                .filter(entry -> entry.conditions.equals(conditions) && !entry.figures.isEmpty())
                .map(Entry::server)
                .distinct()
                .toList();
    }

    List<String> toLines() {
        List<String> lines = new ArrayList<>(List.of(head()));
        entries.forEach((cell, entry) -> {
            List<String> columns = new ArrayList<>(List.of(
                    cell.library.name(), cell.workload.name(), cell.network.name(), entry.server, entry.conditions));
            FIGURES.forEach(figure ->
                    columns.add(entry.figures.getOrDefault(figure, Double.NaN).toString()));
            lines.add(String.join("\t", columns));
        });
        return lines;
    }

    private static String head() {
        return String.join("\t", LABELS) + "\t"
                + String.join("\t", FIGURES.stream().map(Figure::name).toList());
    }

    /**
     * Reads what {@link #toLines()} returned.
     *
     * @throws IllegalArgumentException if the lines have another format
     */
    static EverydayResults parse(List<String> lines) {
        if (lines.isEmpty() || !lines.get(0).equals(head())) {
            throw new IllegalArgumentException("The first line does not name the columns.");
        }
        EverydayResults results = new EverydayResults();
        for (String line : lines.subList(1, lines.size())) {
            List<String> columns = Arrays.asList(line.split("\t", -1));
            if (columns.size() != LABELS.size() + FIGURES.size()) {
                throw new IllegalArgumentException("A line has the wrong number of columns. line=" + line);
            }
            Map<Figure, Double> figures = new EnumMap<>(Figure.class);
            for (int i = 0; i < FIGURES.size(); i++) {
                figures.put(FIGURES.get(i), Double.valueOf(columns.get(LABELS.size() + i)));
            }
            figures.values().removeIf(figure -> figure.isNaN());
            Cell cell = new Cell(
                    ComparedLibrary.valueOf(columns.get(0)),
                    Workload.valueOf(columns.get(1)),
                    Network.valueOf(columns.get(2)));
            results.put(cell, figures, columns.get(3), columns.get(4));
        }
        return results;
    }
}
