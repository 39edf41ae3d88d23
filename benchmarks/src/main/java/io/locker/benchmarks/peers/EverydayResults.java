package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.MedianAndRange;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The figures of each round of the everyday benchmark. They can come from several runs.
 *
 * <p>They are stored as tab-separated values. An entrant has a line {@code ENTRANT RUN conditions server}, and then a
 * line {@code ENTRANT SCENARIO FIGURE values} for each figure, whose values are separated by spaces.
 */
final class EverydayResults {
    static final String FAILED = "failed";

    private static final String HEAD = "ENTRANT\tSCENARIO\tFIGURE\tROUNDS";
    private static final String RUN = "RUN";
    private static final MathContext DIGITS = new MathContext(5);

    private final Map<Entrant, Entry> entries = new TreeMap<>();

    private record Cell(Scenario scenario, Figure figure) {}

    private record Entry(String run, String server, Map<Cell, List<Double>> values) {}

    /** Forgets an entrant's earlier figures, which may be those of other code. */
    void begin(Entrant entrant, String run, String server) {
        Comparator<Cell> order = Comparator.comparing(Cell::scenario).thenComparing(Cell::figure);
        entries.put(entrant, new Entry(run, server, new TreeMap<>(order)));
    }

    void fail(Entrant entrant, String run) {
        begin(entrant, run, FAILED);
    }

    /** Adds a round's value unless it is unknown. It is rounded at once, so that reading it back changes no table. */
    void add(Entrant entrant, Scenario scenario, Figure figure, double value) {
        if (Double.isFinite(value)) {
            entry(entrant)
                    .values
                    .computeIfAbsent(new Cell(scenario, figure), first -> new ArrayList<>())
                    .add(BigDecimal.valueOf(value).round(DIGITS).doubleValue());
        }
    }

    private Entry entry(Entrant entrant) {
        Entry entry = entries.get(entrant);
        if (entry == null) {
            throw new IllegalArgumentException("The entrant has no run. entrant=" + entrant.title());
        }
        return entry;
    }

    /** Returns the entrants that have figures or have failed. */
    List<Entrant> entrants() {
        return List.copyOf(entries.keySet());
    }

    MedianAndRange get(Entrant entrant, Scenario scenario, Figure figure) {
        return MedianAndRange.of(
                entry(entrant).values.getOrDefault(new Cell(scenario, figure), List.of()), value -> value);
    }

    String run(Entrant entrant) {
        return entry(entrant).run;
    }

    String server(Entrant entrant) {
        return entry(entrant).server;
    }

    boolean hasFailed(Entrant entrant) {
        return entries.containsKey(entrant) && server(entrant).equals(FAILED);
    }

    List<String> toLines() {
        List<String> lines = new ArrayList<>(List.of(HEAD));
        entries.forEach((entrant, entry) -> {
            lines.add(String.join("\t", entrant.title(), RUN, entry.run, entry.server));
            entry.values.forEach((cell, values) -> lines.add(String.join(
                    "\t",
                    entrant.title(),
                    cell.scenario.name(),
                    cell.figure.name(),
                    values.stream().map(String::valueOf).collect(Collectors.joining(" ")))));
        });
        return lines;
    }

    /**
     * Reads what {@link #toLines()} returned.
     *
     * @throws IllegalArgumentException if the lines have another format
     */
    static EverydayResults parse(List<String> lines) {
        if (lines.isEmpty() || !lines.get(0).equals(HEAD)) {
            throw new IllegalArgumentException("The first line does not name the columns.");
        }
        EverydayResults results = new EverydayResults();
        for (String line : lines.subList(1, lines.size())) {
            String[] columns = line.split("\t", -1);
            if (columns.length != HEAD.split("\t", -1).length) {
                throw new IllegalArgumentException("A line has the wrong number of columns. line=" + line);
            }
            Entrant entrant = Entrant.parse(columns[0]);
            if (columns[1].equals(RUN)) {
                results.begin(entrant, columns[2], columns[3]);
                continue;
            }
            for (String value : columns[3].split(" ", -1)) {
                results.add(
                        entrant, Scenario.valueOf(columns[1]), Figure.valueOf(columns[2]), Double.parseDouble(value));
            }
        }
        return results;
    }
}
