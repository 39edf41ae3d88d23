package io.locker.cli.commands;

import io.locker.Locker;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code locker ls}: all locks that are held, awaited or have a value.
 *
 * <p>On {@code etcd:}, an address with a mistyped prefix shows no locks, and causes no error.
 */
@Command(name = "ls", description = "Lists the locks that are held, awaited or have a value.", sortOptions = false)
final class ListCommand implements Callable<Integer> {
    private static final int LINES_PER_WRITE = 250;

    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "Include only names with this prefix.")
    String prefix = "";

    private boolean isFirst = true;

    @Override
    public Integer call() {
        PrintStream out = Terminal.out();
        where.checkSchema();
        if (where.reportMissingStore()) {
            out.print(json ? "[]\n" : "");
            return ExitCode.OK;
        }
        try (Locker locker = where.open()) {
            out.print(json ? "[" : "");
            list(locker, out);
            out.print(json ? (isFirst ? "]\n" : "\n]\n") : "");
            if (isFirst && Terminal.isTerminal()) {
                where.reportNone("locks");
            }
        }
        return ExitCode.OK;
    }

    /** Prints the locks in the order of their names, without those that have become idle during the listing. */
    void list(Locker locker, PrintStream out) {
        List<String> lines = new ArrayList<>();
        locker.forEachStatus(prefix, status -> {
            if (!LockText.isIdle(status.info())) {
                lines.add(json ? LockJson.of(status) : LockText.line(status));
            }
            if (lines.size() == LINES_PER_WRITE) {
                print(lines, out);
                lines.clear();
            }
        });
        print(lines, out);
    }

    private void print(List<String> lines, PrintStream out) {
        if (lines.isEmpty()) {
            return;
        }
        if (json) {
            out.print((isFirst ? "\n" : ",\n") + String.join(",\n", lines));
        } else {
            out.println(String.join(System.lineSeparator(), lines));
        }
        isFirst = false;
    }
}
