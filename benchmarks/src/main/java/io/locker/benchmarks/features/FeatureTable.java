package io.locker.benchmarks.features;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The figures of a run, and their two tables. */
final class FeatureTable {
    private final Map<Cell, Figures> cells = new LinkedHashMap<>();

    /** An interface on a backend. */
    record Column(Api api, Backend backend) {
        String label() {
            return api == Api.JAVA ? "`" + backend.title() + ":`" : api.label();
        }
    }

    record Cell(Row row, Column column) {}

    /** The duration of each call, and the number of requests that were sent during it. */
    record Figures(Samples nanos, Samples requests) {}

    void put(Cell cell, Figures figures) {
        cells.put(cell, figures);
    }

    void print(Report report) {
        cells.forEach((cell, figures) -> report.keep(
                String.join(
                        " ",
                        cell.column.api.title(),
                        cell.column.backend.title(),
                        cell.row.feature().title(),
                        Integer.toString(cell.row.size())),
                Map.of("nanos", figures.nanos.percentiles(), "requests", figures.requests.median())));
        List<String> head = line("", Column::label);
        report.print("\nMedian requests of a call, with those to the guard's database:");
        report.table(
                head, lines(cell -> Report.rate((double) figures(cell).requests.median())));
        List<List<String>> times = lines(this::multiple);
        times.add(0, line("**the unit, in ms**", column -> Report.format("%.1f", unit(column) / 1e6)));
        report.print("Median time of a call, as a multiple of a plain lock in Java on the same backend:");
        report.table(head, times);
    }

    private String multiple(Cell cell) {
        double multiple = figures(cell).nanos.median() / unit(cell.column);
        return Report.format(multiple < 9.95 ? "%.1f" : "%,.0f", multiple);
    }

    private double unit(Column column) {
        return (double) figures(new Cell(Row.PLAIN_LOCK, new Column(Api.JAVA, column.backend)))
                .nanos
                .median();
    }

    private Figures figures(Cell cell) {
        return Objects.requireNonNull(cells.get(cell));
    }

    /** A cell is empty if its interface lacks the feature. */
    private List<List<String>> lines(Function<Cell, String> text) {
        List<List<String>> lines = new ArrayList<>();
        for (Row row : cells.keySet().stream().map(Cell::row).distinct().toList()) {
            lines.add(line(row.label(), column -> {
                Cell cell = new Cell(row, column);
                return cells.containsKey(cell) ? text.apply(cell) : "";
            }));
        }
        return lines;
    }

    private List<String> line(String label, Function<Column, String> text) {
        List<String> line = new ArrayList<>(List.of(label));
        cells.keySet().stream().map(Cell::column).distinct().map(text).forEach(line::add);
        return line;
    }
}
