package io.locker.cli.run;

import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds programs as the system would find them. */
final class Executables {
    private static final String DEFAULT_PATH = "/bin:/usr/bin";

    private final String searchPath;

    /** Searches where the environment says. */
    Executables() {
        this(System.getenv("PATH") == null ? DEFAULT_PATH : System.getenv("PATH"));
    }

    Executables(String searchPath) {
        this.searchPath = searchPath;
    }

    /**
     * Refuses a command that could not be started, before a lock is taken for it.
     *
     * @param command its first word
     * @throws CommandException if it is not there or cannot be executed
     */
    void check(String command) {
        boolean exists = false;
        for (Path file : candidates(command)) {
            if (isExecutable(file)) {
                return;
            }
            exists = exists || Files.exists(file);
        }
        String hint = needsShell(command) ? " It starts without a shell; if it needs one, write sh -c 'COMMAND'." : "";
        throw new CommandException(
                exists ? ExitCode.CANNOT_EXECUTE : ExitCode.NOT_FOUND,
                (exists ? "The command cannot be executed." : "The command was not found.") + hint + " command="
                        + command);
    }

    private static boolean needsShell(String command) {
        return command.matches(
                "(?s).*[\\s|&;<>()$`=*?~{\\[!].*|[.:]|alias|case|cd|command|eval|exec|exit|export|for|if|pushd|read|set"
                        + "|source|time|trap|type|ulimit|umask|unset|until|wait|while");
    }

    /**
     * Says whether a program is there and knows an option. It is not run for that: its file is searched for the option,
     * which is much faster.
     *
     * @param option the option without dashes, as the program must have it in its texts
     */
    boolean knows(String program, String option) {
        Path file = find(program).orElse(null);
        try {
            return file != null
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains(option);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the file that the system would start for a program. */
    Optional<Path> find(String program) {
        for (Path file : candidates(program)) {
            if (isExecutable(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private List<Path> candidates(String command) {
        List<Path> files = new ArrayList<>();
        try {
            if (command.contains("/")) {
                files.add(Path.of(command));
            } else if (!command.isEmpty()) {
                for (String directory : searchPath.split(":", -1)) {
                    files.add(Path.of(directory, command));
                }
            }
        } catch (InvalidPathException e) {
            throw CommandException.usage("The command is not a valid path. command=" + command);
        }
        return files;
    }

    private static boolean isExecutable(Path file) {
        return Files.isExecutable(file) && !Files.isDirectory(file);
    }
}
