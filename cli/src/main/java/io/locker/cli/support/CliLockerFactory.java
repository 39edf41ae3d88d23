package io.locker.cli.support;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.WorkerOptions;
import io.locker.driver.ClientSettings;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.setup.UpgradableSchema;
import io.locker.jdbc.file.FileBackendProvider;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.TimeSource;
import io.locker.start.Startup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A factory for the command's clients, which determines the backend's address and the holder name. */
public final class CliLockerFactory {
    private static final String DEFAULT_ADDRESS = "file:";
    private static final String DEFAULT_UNUSABLE =
            "This user cannot use the default store; name another with --at or LOCKER_AT. ";
    private static final String TIMEOUT_VARIABLE = "LOCKER_REQUEST_TIMEOUT";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private static final int LONGEST_HOST = 150;

    /** What follows {@code jdbc:} for an embedded database without files. */
    private static final String DATABASE_IN_MEMORY =
            "(?i)(h2:((nio)?mem(FS|LZF)?:|\\.$)|hsqldb:(mem:|\\.$)|derby:memory:|sqlite::memory:).*";

    private CliLockerFactory() {}

    /**
     * Opens a client, which the caller closes.
     *
     * @param at the address the user gave; null for that of {@code LOCKER_AT}, or the file in the user's state
     *     directory
     * @param lease how long the client's holds outlive this process
     * @throws CommandException if the address is invalid
     */
    public static Locker open(@Nullable String at, Duration lease) {
        return open(read(address(at)), lease, true);
    }

    /**
     * Opens a client as {@link #open(String, Duration)} does, but one that never creates tables, topics or files,
     * because the address may be mistyped.
     *
     * @throws CommandException if the address is invalid
     * @throws BackendUnavailableException with the cause {@link NotSetUp} if Locker has not been used at the address
     */
    public static Locker openExisting(@Nullable String at, Duration lease) {
        return open(read(address(at)), lease, false);
    }

    /**
     * Opens a client at a parsed address; unless {@code mayCreate}, one like that of {@link #openExisting}.
     *
     * @throws CommandException if the address is invalid
     */
    public static Locker open(BackendUri uri, Duration lease, boolean mayCreate) {
        return using(openBackend(uri, mayCreate), uri, lease);
    }

    /** Opens a client as {@link #openExisting} does, and tells the user if the backend's schema is not up to date. */
    public static Locker openAndCheckSchema(@Nullable String at, Duration lease) {
        BackendUri uri = read(address(at));
        Backend backend = openBackend(uri, false);
        if (backend instanceof UpgradableSchema schema) {
            try {
                schema.advice().ifPresent(Terminal::say);
            } catch (LockException e) {
                // The command's own requests report the failure.
            }
        }
        return using(backend, uri, lease);
    }

    /**
     * Opens a backend without a client. The caller closes it.
     *
     * @param at as for {@link #address}
     * @param mayCreate false for a backend like that of {@link #openExisting}
     * @throws CommandException if the address is invalid
     */
    public static Backend openBackend(@Nullable String at, boolean mayCreate) {
        return openBackend(read(address(at)), mayCreate);
    }

    private static Backend openBackend(BackendUri uri, boolean mayCreate) {
        BackendProvider provider = provider(uri);
        return connect(uri, () -> Startup.open(request(uri), mayCreate ? provider::open : provider::openExisting));
    }

    private static Locker using(Backend backend, BackendUri uri, Duration lease) {
        return connect(uri, () -> Locker.using(backend, options(lease)));
    }

    /**
     * Returns the timeout for a single request: the time in {@code LOCKER_REQUEST_TIMEOUT}, or else 5 s.
     *
     * @throws CommandException if the variable is invalid
     */
    public static Duration requestTimeout() {
        String set = System.getenv(TIMEOUT_VARIABLE);
        if (set == null || set.isBlank()) {
            return DEFAULT_TIMEOUT;
        }
        try {
            Duration timeout = Durations.parse(TIMEOUT_VARIABLE, set.strip());
            return options(DEFAULT_TIMEOUT, timeout).requestTimeout();
        } catch (CommandException | IllegalArgumentException e) {
            throw new CommandException(
                    ExitCode.CONFIGURATION,
                    "LOCKER_REQUEST_TIMEOUT must be a time from 10ms to 10m, such as 20s. found=" + set);
        }
    }

    /** Returns the lease of a command that has no option for it: the usual one, or the request timeout if longer. */
    public static Duration lease(Duration usual) {
        Duration timeout = requestTimeout();
        return timeout.compareTo(usual) > 0 ? timeout : usual;
    }

    private static LockerOptions options(Duration lease) {
        return options(lease, requestTimeout());
    }

    /** Avoids {@link LockerOptions#defaults}, which may ask DNS for the name of this host. */
    private static LockerOptions options(Duration lease, Duration requestTimeout) {
        return new LockerOptions(
                lease,
                requestTimeout,
                holder(),
                TimeSource.system(),
                false,
                lease,
                WorkerOptions.defaults(),
                ClientSettings.DEFAULT_MAX_CLAIMS);
    }

    private static OpenRequest request(BackendUri uri) {
        return new OpenRequest(uri, requestTimeout(), TimeSource.system());
    }

    private static BackendProvider provider(BackendUri uri) {
        if (isInMemory(uri)) {
            throw new CommandException(
                    ExitCode.CONFIGURATION,
                    "Other processes cannot share locks in memory; use file: instead." + " address=" + uri);
        }
        return BackendFinder.find(uri);
    }

    private static boolean isInMemory(BackendUri uri) {
        return uri.scheme().equals("memory")
                || (uri.scheme().equals("jdbc") && uri.rest().matches(DATABASE_IN_MEMORY));
    }

    /**
     * Runs the backend's own checks of its server.
     *
     * @param at as for {@link #address}
     * @throws CommandException if the address is invalid
     */
    public static void examine(@Nullable String at, Checkup checkup) {
        BackendUri uri = read(address(at));
        BackendProvider provider = provider(uri);
        connect(uri, () -> {
            provider.examine(request(uri), checkup);
            return checkup;
        });
    }

    private static <T> T connect(BackendUri uri, Supplier<T> connection) {
        if (uri.scheme().startsWith("locker")) {
            Chatter.stop();
        }
        try {
            return connection.get();
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    ExitCode.CONFIGURATION, (isDefaultStore(uri) ? DEFAULT_UNUSABLE : "") + e.getMessage());
        } catch (BackendUnavailableException e) {
            if (isDefaultStore(uri) && !e.mayPass() && !NotSetUp.caused(e)) {
                throw BackendUnavailableException.lasting(DEFAULT_UNUSABLE + e.getMessage(), e);
            }
            BackendUnavailableException failure = TlsFileCheck.explain(e, uri);
            throw lacksTlsFile(uri)
                    ? new CommandException(ExitCode.CONFIGURATION, String.valueOf(failure.getMessage()))
                    : failure;
        }
    }

    /**
     * Returns whether an address is {@code file:} without a path: the user's own store, which cannot be mistyped.
     *
     * @param at as for {@link #address}
     * @throws CommandException if the address is invalid
     */
    public static boolean isDefaultStore(@Nullable String at) {
        return isDefaultStore(read(address(at)));
    }

    private static boolean isDefaultStore(BackendUri uri) {
        return uri.scheme().equals("file") && uri.rest().isEmpty();
    }

    private static boolean lacksTlsFile(BackendUri uri) {
        return Stream.of("ca", "cert", "key", "keyStore")
                .flatMap(parameter -> uri.file(parameter).stream())
                .anyMatch(file -> !Files.isReadable(file));
    }

    private static BackendUri read(String address) {
        try {
            return BackendUri.parse(address);
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.CONFIGURATION, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the scheme of an address, in lower case.
     *
     * @throws CommandException if the address is invalid
     */
    public static String scheme(String address) {
        return read(address).scheme();
    }

    /** Returns the backend's {@link #address} without secrets; for a directory, with its absolute path. */
    public static String displayAddress(@Nullable String at) {
        BackendUri uri = read(address(at));
        return uri.scheme().equals("file") ? "file:" + FileBackendProvider.directory(uri) : uri.toString();
    }

    /**
     * Returns the backend's address, without validating it.
     *
     * @param at the address the user gave; null for that of {@code LOCKER_AT}, or the default address
     * @throws CommandException if {@code LOCKER_AT} is blank, for example because it was assigned from an unset
     *     variable
     */
    public static String address(@Nullable String at) {
        if (at != null) {
            return at;
        }
        String set = System.getenv("LOCKER_AT");
        if (set != null && set.isBlank()) {
            throw new CommandException(
                    ExitCode.CONFIGURATION,
                    "LOCKER_AT must not be empty; set it to an address, or unset it to use the default.");
        }
        return set == null ? DEFAULT_ADDRESS : set;
    }

    /** Returns whether the user has named a backend, in the argument or in {@code LOCKER_AT}. */
    public static boolean hasAddress(@Nullable String at) {
        return at != null || System.getenv("LOCKER_AT") != null;
    }

    /** Returns the name by which other clients know this process: its host and id, such as {@code web-2:811}. */
    public static String holder() {
        return host() + ":" + processId();
    }

    /** The kernel is asked where it can be: what Java has for it takes long to load. */
    private static String processId() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self")).toString();
        } catch (IOException | UnsupportedOperationException e) {
            return Long.toString(ProcessHandle.current().pid());
        }
    }

    /** The kernel and the environment are asked, not the network: looking up an address takes long and can hang. */
    private static String host() {
        String host = "";
        Path kernel = Path.of("/proc/sys/kernel/hostname");
        try {
            host = Files.isReadable(kernel) ? Files.readString(kernel).strip() : "";
        } catch (IOException e) {
            // The environment may know.
        }
        if (host.isEmpty()) {
            String set = System.getenv("HOSTNAME");
            host = set == null || set.isBlank() ? "localhost" : set.strip();
        }
        return host.length() > LONGEST_HOST ? host.substring(0, LONGEST_HOST) : host;
    }

    /** What the client of the server logs. The command tells of what goes wrong by itself, once. */
    private static final class Chatter {
        /** Kept, because a logger that nobody has is forgotten with its level. */
        private static final List<Logger> LOGGERS = List.of(Logger.getLogger("io.netty"), Logger.getLogger("io.grpc"));

        static void stop() {
            LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
        }
    }
}
