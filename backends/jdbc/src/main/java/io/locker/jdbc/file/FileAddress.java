package io.locker.jdbc.file;

import io.locker.internal.text.UserHome;
import io.locker.spi.BackendUri;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A parsed {@code file:} address.
 *
 * @param directory the absolute path of the backend's directory
 * @param lookAgain the maximum interval at which a waiter polls
 */
record FileAddress(Path directory, Duration lookAgain) {
    static final String DATABASE = "locker.db";

    private static final String LOOK_AGAIN = "lookAgain";
    private static final Duration DEFAULT_POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * Shell syntax that is not expanded: another user's home, a tilde elsewhere, any variable but a leading HOME, and
     * commands.
     */
    private static final Pattern UNSUPPORTED_SYNTAX =
            Pattern.compile("^~[^/]|/~(/|$)|`|\\$\\(|(?!^\\$HOME(/|$)|^\\$\\{HOME}(/|$))\\$[A-Za-z_{]");

    /** Parses an address, taking defaults from this process's environment. */
    static FileAddress of(BackendUri uri) {
        return of(uri, System.getenv(), System.getProperty("user.home", ""));
    }

    /**
     * Parses an address that is about to be opened.
     *
     * @throws IllegalArgumentException also if other clients of the address may be using another directory
     */
    static FileAddress unambiguous(BackendUri uri) {
        FileAddress location = of(uri);
        if (uri.rest().isEmpty()) {
            DefaultStore.of(System.getenv(), UserHome.ofThisProcess()).requireNoOtherStore();
        }
        return location;
    }

    static FileAddress of(BackendUri uri, Map<String, String> environment, String home) {
        uri.allowOnly(Set.of(LOOK_AGAIN));
        Duration lookAgain = uri.duration(LOOK_AGAIN, TimeUnit.MILLISECONDS, Duration.ofMillis(1), Duration.ofHours(3))
                .orElse(DEFAULT_POLL_INTERVAL);
        return new FileAddress(directory(uri, environment, home), lookAgain);
    }

    /** The database. SQLite keeps two more files beside it, {@code -wal} and {@code -shm}. */
    Path database() {
        return directory.resolve(DATABASE);
    }

    /** Returns the empty file in which each live session keeps one byte locked. */
    Path sessions() {
        return directory.resolve("locker.sessions");
    }

    private static Path directory(BackendUri uri, Map<String, String> environment, String home) {
        UserHome user = new UserHome(environment, home);
        String path = uri.rest();
        if (path.isEmpty()) {
            return DefaultStore.of(environment, user).directory();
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
        if (UNSUPPORTED_SYNTAX.matcher(path).find()) {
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

    private static String decode(String text, BackendUri uri) {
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

    /** Returns whether the database is missing, and this user could create it. */
    boolean wouldCreateStore() {
        return !Files.exists(database(), LinkOption.NOFOLLOW_LINKS) && DataFileCreator.mayCreateFilesIn(directory);
    }
}
