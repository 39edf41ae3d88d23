package io.locker.cli.commands;

import static io.locker.testsupport.manual.ManualTable.code;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.locker.Locker;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendProvider;
import io.locker.testsupport.manual.ManualTable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The manual's tables of flags, and of the parameters of addresses, because the command has all backends. */
final class ManualTablesTest {
    static final List<String> SCHEMES = List.of(
            "file",
            "postgresql",
            "mysql",
            "jdbc",
            "redis",
            "mongodb",
            "dynamodb",
            "kubernetes",
            "zookeeper",
            "etcd",
            "kafka",
            "rabbitmq",
            "nis",
            "locker");

    /** These mean the same on each backend, and share a row. */
    private static final List<String> CREDENTIALS = List.of("passwordFile", "ca", "cert", "key");

    private static final Pattern KNOWN = Pattern.compile("known=\\[(.+?)]");

    /** {@code RunParserTest} compares the options that picocli has for {@code run} with those of its own parser. */
    @Test
    void theFlagsAreThoseOfTheHelp() throws IOException {
        ManualTable run = ManualTable.inSettings("flags of run", "Flag", "Meaning");
        ManualTable others = ManualTable.inSettings("flags of other commands", "Command", "Flag", "Meaning");
        for (CommandLine command : commandsBelow(LockerCommand.commandLine()).toList()) {
            String name = command.getCommandSpec().qualifiedName().substring("locker ".length());
            for (OptionSpec option : command.getCommandSpec().options()) {
                if (option.hidden()
                        || option.usageHelp()
                        || option.longestName().equals("--at")) {
                    continue;
                }
                if (name.equals("run")) {
                    run.row(flag(option), meaning(option));
                } else {
                    others.row(code(name), flag(option), meaning(option));
                }
            }
        }
        run.check();
        others.check();
    }

    private static Stream<CommandLine> commandsBelow(CommandLine parent) {
        return LockerCommand.visibleSubcommands(parent).stream()
                .flatMap(command -> Stream.concat(Stream.of(command), commandsBelow(command)));
    }

    private static String flag(OptionSpec option) {
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        return code(String.join(", ", option.names()) + value);
    }

    private static String meaning(OptionSpec option) {
        return String.join(" ", option.description()).replaceAll("--[a-z][a-z-]*", "`$0`");
    }

    @Test
    void eachBackendHasATableOfParameters() {
        assertThat(ServiceLoader.load(BackendProvider.class))
                .filteredOn(provider -> !provider.schemes().contains("memory"))
                .isNotEmpty()
                .allSatisfy(provider -> assertThat(provider.schemes()).containsAnyElementsOf(SCHEMES));
    }

    @ParameterizedTest
    @FieldSource("SCHEMES")
    void theParametersAreThoseThatTheBackendKnows(String scheme, @TempDir Path folder) throws Exception {
        Set<String> names = knownParameters(scheme, folder);
        names.removeAll(parametersOfTheDriver(scheme));
        if (scheme.equals("postgresql")) {
            names.addAll(TlsOptions.PARAMETERS); // it accepts them, but its message omits them
        }
        ManualTable table = ManualTable.inSettings("parameters of " + scheme, "Parameter", "Default", "Meaning");
        names.stream().filter(name -> !CREDENTIALS.contains(name)).forEach(name -> table.row(code(name)));
        String credentials = CREDENTIALS.stream()
                .filter(names::contains)
                .map(ManualTable::code)
                .collect(joining(", "));
        if (!credentials.isEmpty()) {
            table.row(credentials);
        }
        table.check();
    }

    /** A backend lists its parameters when it refuses an unknown one, which it does before it connects. */
    private static Set<String> knownParameters(String scheme, Path folder) throws IOException {
        try (ServerSocket unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String host = "127.0.0.1:" + unused.getLocalPort();
            String address = switch (scheme) {
                case "file" -> "file:" + folder + "?unknown=1";
                case "jdbc" -> "jdbc:h2:mem:tables;locker.unknown=1";
                case "dynamodb" -> "dynamodb://id:key@locks?region=eu-west-1&unknown=1&endpoint=http://" + host;
                case "redis", "locker" -> scheme + "://" + host + "?unknown=1";
                default -> scheme + "://" + host + "/locks?unknown=1";
            };
            Exception refusal = assertThrows(
                    IllegalArgumentException.class, () -> Locker.open(address).close());
            Matcher known = KNOWN.matcher(refusal.toString());
            assertThat(known.find()).as(refusal.toString()).isTrue();
            return new TreeSet<>(List.of(known.group(1).split(", ", -1)));
        }
    }

    /** Returns the parameters that a backend only passes on or ignores, which the page sums up in a sentence. */
    private static List<String> parametersOfTheDriver(String scheme) throws ReflectiveOperationException {
        return switch (scheme) {
            case "mysql" -> constants("io.locker.jdbc.mysql.MysqlAddress", "DRIVER");
            case "mongodb" -> constants("io.locker.mongodb.MongoParameters", "FORWARDED", "IGNORED");
            default -> List.of();
        };
    }

    private static List<String> constants(String type, String... names) throws ReflectiveOperationException {
        List<String> elements = new ArrayList<>();
        for (String name : names) {
            Field field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            ((Collection<?>) field.get(null)).forEach(element -> elements.add(String.valueOf(element)));
        }
        return elements;
    }
}
