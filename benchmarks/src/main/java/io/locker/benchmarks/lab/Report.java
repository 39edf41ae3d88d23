package io.locker.benchmarks.lab;

import io.locker.ui.text.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The figures of one run: tables for people as they come, and everything as JSON in the end. */
public final class Report {
    /** Stands for a figure that was not measured. */
    public static final String UNKNOWN = "-";

    private final String name;
    private final PrintStream out;
    private final List<String> notes = new ArrayList<>();
    private final JsonObject raw = new JsonObject();

    public Report(String name, PrintStream out) {
        this.name = name;
        this.out = out;
    }

    public void note(String sentence) {
        notes.add(sentence);
        out.println(sentence);
    }

    /** Prints a table in Markdown. */
    public void table(List<String> head, List<List<String>> rows) {
        print("\n" + markdown(head, rows) + "\n");
    }

    /** Prints text that the JSON does not need. */
    public void print(String text) {
        out.println(text);
    }

    /** Returns a table in Markdown, without a line break at its end. */
    public static String markdown(List<String> head, List<List<String>> rows) {
        List<String> lines = new ArrayList<>();
        lines.add(line(head));
        lines.add(line(head.stream().map(column -> "--").toList()));
        rows.forEach(row -> lines.add(line(row)));
        return String.join("\n", lines);
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    /** Keeps figures: numbers, texts, and lists and maps of such. */
    public void keep(String key, Object figures) {
        raw.put(key, figures);
    }

    public void write(Path directory) throws IOException {
        raw.put("benchmark", name);
        raw.put("notes", notes);
        Files.createDirectories(directory);
        Path file = directory.resolve(name + ".json");
        Files.writeString(file, raw + "\n");
        out.println("All figures: " + file);
    }

    /** Formats a figure with a pattern of {@link String#format}. */
    public static String format(String pattern, double figure) {
        return Double.isFinite(figure) ? String.format(Locale.ROOT, pattern, figure) : UNKNOWN;
    }

    public static String micros(long nanos) {
        return String.format(Locale.ROOT, "%.1f", nanos / 1e3);
    }

    public static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.2f", nanos / 1e6);
    }

    public static String ratio(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }

    /** Returns how often per second something happened. */
    public static String rate(double eachSecond) {
        return String.format(Locale.ROOT, "%,d", Math.round(eachSecond));
    }
}
