package io.locker.cli.commands;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The examples in the help and the manual page. Each line fits into 80 columns, so that it can be copied. */
final class CommandExamples {
    private static final Map<String, List<String>> BY_COMMAND = Map.ofEntries(
            entry("locker", List.of("locker run backup -- ./backup.sh", "locker help run")),
            entry(
                    "locker run",
                    List.of(
                            "locker run --wait 10s --purpose nightly backup -- ./backup.sh",
                            "locker run --at redis://db --once-per 20h report -- ./report.sh --all")),
            entry("locker ls", List.of("locker ls orders/")),
            entry("locker show", List.of("locker show --json orders/42")),
            entry("locker wait", List.of("locker wait --timeout 5m backup")),
            entry("locker unlock", List.of("locker unlock --force --token 43008 --reason stuck backup")),
            entry("locker watch", List.of("locker watch --every 5s orders/")),
            entry(
                    "locker jobs",
                    List.of(
                            "locker jobs report",
                            "locker jobs --check",
                            "locker jobs --succeeded-within 26h report backup")),
            entry("locker top", List.of("locker top --at redis://cache", "locker top --once orders/")),
            entry(
                    "locker ui",
                    List.of(
                            "locker ui --demo",
                            "locker ui --at redis://cache",
                            "locker ui --listen 8080 --allow-break")),
            entry("locker server", List.of("locker server --data /var/lib/locker")),
            entry("locker cluster", List.of("locker cluster status --at locker://node-1")),
            entry("locker cluster status", List.of("locker cluster status --at locker://node-1")),
            entry("locker cluster add", List.of("locker cluster add --at locker://node-1 NODE")),
            entry("locker cluster remove", List.of("locker cluster remove --at locker://node-1 NODE")),
            entry("locker cluster transfer", List.of("locker cluster transfer --at locker://node-1")),
            entry("locker cluster backup", List.of("locker cluster backup --at locker://node-1 locks.backup")),
            entry("locker setup", List.of("locker setup --at postgresql://owner@db/app")),
            entry("locker schema", List.of("locker schema --schema locks | psql -d app")),
            entry("locker nis-accounts", List.of("locker nis-accounts --secret-file /etc/locker/nis.secret")),
            entry("locker nis-map", List.of("locker nis-map --at redis://cache --domain locks")),
            entry("locker demo", List.of("locker demo --act 3")),
            entry("locker completion", List.of("locker completion bash > ~/.locker-completion")),
            entry("locker help", List.of("locker help run")));

    private CommandExamples() {}

    /** Returns the examples of a command. Those in the command's own footer take precedence. */
    static List<String> of(CommandSpec command) {
        List<String> own =
                Stream.of(command.usageMessage().footer()).map(String::strip).toList();
        return own.isEmpty() ? BY_COMMAND.getOrDefault(command.qualifiedName(), List.of()) : own;
    }

    /** Gives a command and all its subcommands a {@code --help} option and their examples. */
    static CommandLine addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.findOption("--help") == null) {
            spec.addOption(OptionSpec.builder("-h", "--help")
                    .usageHelp(true)
                    .description("Show this help.")
                    .build());
        }
        List<String> examples = of(spec);
        if (!examples.isEmpty()) {
            spec.usageMessage()
                    .footerHeading(examples.size() == 1 ? "%nExample:%n" : "%nExamples:%n")
                    .footer(examples.stream().map(line -> "  " + line).toArray(String[]::new));
        }
        command.getSubcommands().values().forEach(CommandExamples::addTo);
        return command;
    }
}
