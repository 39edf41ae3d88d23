package io.locker.houserules;

import io.locker.testkit.TestProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A command that prints what it has inherited, for comparing {@code locker run} with {@code flock}. */
final class FlockProbe {
    /** Reads the environment from the kernel, because a shell changes it. */
    private static final String PROBE = """
            tr '\\0' '\\n' </proc/$$/environ | cat -v | sort
            printf '[%s]\\n' "$@"
            pwd; umask; cat /proc/$$/limits
            grep SigIgn /proc/$$/status
            cat; echo to the errors >&2
            exit 7
            """;

    /** Adds what Java cannot pass to a process: bytes that are not text, and ignored signals. */
    private static final String CALLER = """
            mkdir -p 'a directory' && ln -sfn 'a directory' link && cd link || exit
            umask 027; ulimit -S -c 0; ulimit -s 4096; ulimit -f 1000000
            echo the input | env --ignore-signal=HUP,INT,QUIT,PIPE,USR1,USR2,XFSZ \\
                BYTES="$(printf 'a\\377b')" "$@" 2>../errors
            echo "exit code $?"; cat ../errors
            """;

    /** The rows of the manual's table that concern this probe, and the variables that describe the lock. */
    private static final Pattern EXCEPTION = Pattern.compile("Max open files .*|LOCKER_(NAME|TOKEN|SESSION|HELD)=.*");

    private static final Pattern ASSIGNED = Pattern.compile("\\b([A-Za-z_]\\w*)=|\\b(?:for|read -r) (\\w+)");

    private final Path directory;
    private final Map<String, String> variables = new TreeMap<>();

    FlockProbe(Path directory, Path launcher) {
        this.directory = directory;
        ASSIGNED.matcher(String.join("\n", Repository.lines(launcher)))
                .results()
                .map(found -> found.group(found.group(1) != null ? 1 : 2))
                .forEach(name -> variables.put(name, "the caller's " + name));
        variables.putAll(Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", System.getProperty("java.home"),
                "LC_ALL", "C",
                "LOCKER_JAVA_OPTIONS", "",
                "LOCKER_AT", "file:" + directory.resolve("locks"),
                "JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Xms512m -Dfile.encoding=ISO-8859-1",
                "JDK_JAVA_OPTIONS", "",
                "_JAVA_OPTIONS", "-Dpassword='a secret'"));
        variables.putAll(Map.of(
                "spring.profiles.active", "test",
                "BASH_FUNC_step%%", "() { :\n}",
                "LOCKER_CALLER_1", "of another run",
                "OPTIND", "3",
                "PS1", "a prompt",
                "LARGE", "x".repeat(120_000)));
    }

    /** Returns what the probe has seen and what its caller has, when the given words start it. */
    List<String> under(String... starter) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", CALLER, "caller"));
        variables.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(List.of(starter));
        words.addAll(List.of("sh", "-c", PROBE, "probe", "", "two  words", "*", "--at", "@file", "$HOME", "a\nb"));
        return TestProcess.command(words)
                .directory(directory)
                .environment(Map::clear)
                .environment("PATH", System.getenv("PATH"))
                .run()
                .output()
                .lines()
                .filter(line -> !EXCEPTION.matcher(line).matches())
                .toList();
    }
}
