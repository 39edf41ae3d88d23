package io.locker.jdbc.file;

import io.locker.spi.BackendUri;
import io.locker.spi.UserHome;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Where a file backend keeps its things: a directory, and what is in it.
 *
 * @param directory the directory, absolute
 * @param lookAgain how long a waiter waits at most before it looks again by itself
 */
record FileAddress(Path directory, Duration lookAgain) {
    private static final String LOOK_AGAIN = "lookAgain";
    private static final Duration LOOK_AGAIN_UNLESS_SET = Duration.ofMillis(250);

    /** Another user's home, a tilde elsewhere, any variable but HOME at the beginning, and commands. */
    private static final Pattern UNREAD =
            Pattern.compile("^~[^/]|/~(/|$)|`|\\$\\(|(?!^\\$HOME(/|$)|^\\$\\{HOME}(/|$))\\$[A-Za-z_{]");

    /** Reads an address, with the environment of this process for what it leaves out. */
    static FileAddress of(BackendUri uri) {
        return of(uri, System.getenv(), System.getProperty("user.home", ""));
    }

    static FileAddress of(BackendUri uri, Map<String, String> environment, String home) {
        uri.allowOnly(Set.of(LOOK_AGAIN));
        Duration lookAgain = uri.duration(LOOK_AGAIN, TimeUnit.MILLISECONDS, Duration.ofMillis(1), Duration.ofHours(3))
                .orElse(LOOK_AGAIN_UNLESS_SET);
        return new FileAddress(directory(uri, environment, home), lookAgain);
    }

    /** The database. SQLite keeps two more files beside it, {@code -wal} and {@code -shm}. */
    Path database() {
        return directory.resolve("locker.db");
    }

    /** The file of which each living session keeps one byte locked. It stays empty. */
    Path sessions() {
        return directory.resolve("locker.sessions");
    }

    private static Path directory(BackendUri uri, Map<String, String> environment, String home) {
        UserHome user = new UserHome(environment, home);
        String path = uri.rest();
        if (path.isEmpty()) {
            return stateDirectory(environment, user).resolve("locker");
        }
        if (path.startsWith("//")) {
            if (!path.startsWith("///")) {
                throw new IllegalArgumentException(
                        "A file address must not have a host; write file:/path/to/directory. address=" + uri);
            }
            path = path.substring(2);
        }
        if (path.matches("/[A-Za-z]:.*")) {
            path = path.substring(1);
        }
        if (UNREAD.matcher(path).find()) {
            throw new IllegalArgumentException(
                    "Only a leading ~/ or $HOME/ is expanded in an address; use the full path, or %7E, %24 and %60 for"
                            + " the literal characters. address=" + uri);
        }
        try {
            return user.read(path, text -> decode(text, uri)).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("The address is not a path on this system. address=" + uri, e);
        }
    }

    /** The XDG base directory for what outlives a process and is not worth a back-up. */
    private static Path stateDirectory(Map<String, String> environment, UserHome user) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        return state.startsWith("/") ? Path.of(state) : user.directory().resolve(".local/state");
    }

    static String decode(String text, BackendUri uri) {
        byte[] given = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream decoded = new ByteArrayOutputStream(given.length);
        for (int i = 0; i < given.length; i++) {
            if (given[i] != '%') {
                decoded.write(given[i]);
                continue;
            }
            int high = i + 2 < given.length ? Character.digit(given[i + 1], 16) : -1;
            int low = i + 2 < given.length ? Character.digit(given[i + 2], 16) : -1;
            if (high < 0 || low < 0) {
                throw new IllegalArgumentException(
                        "A percent sign in an address must precede two hexadecimal digits; write %25 for a literal one."
                                + " address=" + uri);
            }
            decoded.write(high * 16 + low);
            i += 2;
        }
        return decoded.toString(StandardCharsets.UTF_8);
    }
}
