package io.locker.internal.text;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The user's home directory. Expands {@code ~} and {@code $HOME} in paths that no shell has processed. */
public final class UserHome {
    private static final String TILDE = "~";
    private static final List<String> NAMES = List.of(TILDE, "$HOME", "${HOME}");

    private final Map<String, String> environment;
    private final String known;

    /**
     * Creates an instance for the given environment.
     *
     * @param environment the environment variables of the process
     * @param known the user's home directory according to the system; a value that is not an absolute path means that
     *     the system knows none
     */
    public UserHome(Map<String, String> environment, String known) {
        this.environment = Map.copyOf(environment);
        this.known = Objects.requireNonNull(known, "known");
    }

    /**
     * Returns the home directory of the user who runs this process.
     *
     * @return an instance; the directory has not been checked yet
     */
    public static UserHome ofThisProcess() {
        return new UserHome(System.getenv(), System.getProperty("user.home", ""));
    }

    /**
     * Returns the directory. The system's value takes precedence over {@code HOME}, so that all processes of a user
     * agree, however they were started.
     *
     * @return an absolute path
     * @throws IllegalArgumentException if neither the system nor {@code HOME} provides an absolute path
     */
    public Path directory() {
        // Java reports "?" for a user that the system does not know, as in a container with an arbitrary user id.
        return Path.of(known).isAbsolute() ? Path.of(known) : variable();
    }

    private Path variable() {
        Path home = Path.of(environment.getOrDefault("HOME", ""));
        if (!home.isAbsolute()) {
            throw new IllegalArgumentException("This user has no home directory; name a directory, such as"
                    + " file:/var/lib/app/locks, or set XDG_STATE_HOME.");
        }
        return home;
    }

    /**
     * Parses a path that may begin with {@code ~}, {@code $HOME} or <code>${HOME}</code>, alone or before a slash.
     *
     * @param text the path as it is written
     * @param decode the function that decodes the part of the text that contains file names
     * @return the path, which is relative if the text is a relative path
     * @throws java.nio.file.InvalidPathException if the path is not valid on this system
     */
    public Path read(String text, UnaryOperator<String> decode) {
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(decode, "decode");
        for (String name : NAMES) {
            if (text.equals(name) || text.startsWith(name + "/")) {
                boolean isSet = Path.of(environment.getOrDefault("HOME", "")).isAbsolute();
                Path home = name.equals(TILDE) || !isSet ? directory() : variable();
                return home.resolve(decode.apply(text.substring(name.length())).replaceFirst("^/+", ""));
            }
        }
        return Path.of(decode.apply(text));
    }
}
