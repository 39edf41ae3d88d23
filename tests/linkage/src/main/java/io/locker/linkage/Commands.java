package io.locker.linkage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs processes and compilers. Each method throws an exception with the output if its command fails. */
final class Commands {
    private Commands() {}

    static void run(List<String> command) throws IOException, InterruptedException {
        Path log = Files.createTempFile(Linkage.WORK, "command", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (!process.waitFor(15, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new IOException("A command has failed. command=" + command + "\n" + Files.readString(log));
            }
        } finally {
            process.destroyForcibly();
        }
    }

    static void java(String... arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        run(Stream.concat(Stream.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), Stream.of(arguments))
                .toList());
    }

    /** Compiles one of the applications with what it uses of "common", and returns the place of the classes. */
    static Path compile(String directory, List<Path> jars) throws IOException {
        Path classes = Files.createDirectories(Linkage.WORK.resolve("programs").resolve(directory));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-nowarn", "-d", "" + classes));
        // The oldest Spring Boot cannot parse the class files of Java 25.
        arguments.addAll(List.of("--release", "17"));
        arguments.addAll(List.of("-cp", path(jars), "-sourcepath", "" + Linkage.SOURCES.resolve("common")));
        try (Stream<Path> files = Files.list(Linkage.SOURCES.resolve(directory))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        if (javac.run(Report.OUT, Report.OUT, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("The programs do not compile. directory=" + directory);
        }
        return classes;
    }

    static String path(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
