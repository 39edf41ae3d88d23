package io.locker.testkit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Commands for the JVMs that tests start. Most of these JVMs run for only seconds, so startup dominates their cost. */
public final class ChildJvm {
    /**
     * Options for a cheap start: the JVM uses only its quick compiler and the serial collector, and verifies no
     * classes. They also silence the JVM's warnings, because it warns when verification is off, and when a library
     * loads native code or uses {@code sun.misc.Unsafe}.
     */
    public static final List<String> QUICK_START = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=4",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:-PrintWarnings",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private ChildJvm() {}

    /**
     * Returns the {@code java} program of this process.
     *
     * @return its path
     */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /**
     * Returns a command that starts the Java of this process with {@link #QUICK_START}.
     *
     * @param words additional JVM options, the main class, and its arguments
     * @return a new, modifiable list
     */
    public static List<String> command(String... words) {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(QUICK_START);
        command.addAll(List.of(words));
        return command;
    }
}
