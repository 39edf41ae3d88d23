package io.locker.benchmarks.cluster;

import io.locker.testkit.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How nodes are started that are Java programs, with the classes of this process. */
final class JavaNodeCommand {
    static final List<String> HEAP = List.of("-Xms512m", "-Xmx1g");

    private JavaNodeCommand() {}

    /** Returns the command that starts a JVM, up to the main class. */
    static List<String> launcher(List<String> options) {
        List<String> command = new ArrayList<>(List.of(ChildJvm.java()));
        if (options.stream().noneMatch(option -> option.startsWith("-XX:MaxRAM="))) {
            command.addAll(HEAP);
        }
        command.addAll(List.of("-cp", classPath()));
        command.addAll(options); // may have another class path
        return command;
    }

    /** Returns the option with which a JVM resolves names only by these lines of a hosts file. */
    static String hostsOption(List<String> lines) {
        try {
            Path file = Files.createTempFile("locker-hosts-", "");
            file.toFile().deleteOnExit();
            return "-Djdk.net.hosts.file=" + Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A node runs in a directory of its own. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
