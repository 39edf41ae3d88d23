package io.locker.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC drivers and backends in jars outside the class path. They come, in this order, from the directory that
 * {@code LOCKER_DRIVERS} names, from the installation's directory {@code drivers}, and from the bundled drivers.
 *
 * <p>A jar that cannot be used is left out, and reported if a search finds nothing.
 *
 * <p>On the class path, one faulty list of services would break every address. So these jars have a class loader of
 * their own, and are opened only for an address that needs them. H2 is loaded in the same way, so that a user's version
 * can precede it.
 */
final class AddedJars {
    private final Path directory;
    private final Map<Path, URL> jars = new LinkedHashMap<>();
    private final List<String> unusable = new ArrayList<>();
    private final ClassLoader loader;

    /** Selects a service. */
    interface Filter<T> {
        boolean accepts(T service) throws SQLException;
    }

    /**
     * The result of a search.
     *
     * @param found the first service that the filter accepted
     * @param fields for a message: where to put a jar, and which jars could not be used
     */
    record Search<T>(Optional<T> found, String fields) {}

    /**
     * Lists the jars.
     *
     * @param named the directory that the user has named, and therefore trusts; null for none
     * @param standard the installation's directory, in which a jar that others could replace is refused
     * @param command the command's own jar
     */
    AddedJars(@Nullable Path named, Path standard, Path command) {
        directory = named != null && named.isAbsolute() ? named : standard;
        if (named != null && named.isAbsolute()) {
            addAll(named, null);
        } else if (named != null) {
            unusable.add(describe(named, "LOCKER_DRIVERS must be an absolute path"));
        }
        if (Files.exists(standard) && !standard.equals(named)) {
            addAll(standard, command);
        }
        Path bundled = command.resolveSibling("lib/drivers");
        if (Files.exists(bundled)) {
            addAll(bundled, null);
        }
        loader = new URLClassLoader("drivers", jars.values().toArray(URL[]::new), AddedJars.class.getClassLoader());
    }

    /** Returns the jars of this process, which are listed once. */
    static AddedJars installed() {
        return Installed.JARS;
    }

    /**
     * Adds the jars of a directory, in the order of their names.
     *
     * @param command the jar to compare their permissions with; null to accept any
     */
    private void addAll(Path from, @Nullable Path command) {
        TreeSet<Path> files = new TreeSet<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(from, "*.{jar,JAR}")) {
            entries.forEach(files::add);
        } catch (IOException | DirectoryIteratorException e) {
            unusable.add(describe(from, "the directory cannot be read: " + e));
        }
        for (Path jar : files) {
            try {
                add(jar, command);
            } catch (IOException e) {
                unusable.add(describe(jar, "not a readable jar: " + e));
            }
        }
    }

    private void add(Path jar, @Nullable Path command) throws IOException {
        Optional<Path> open = command == null ? Optional.empty() : WriteAccess.openToOthers(jar, command);
        if (open.isPresent()) {
            unusable.add(describe(jar, "other users own or can write to " + open.get()));
        } else if (!Files.isRegularFile(jar)) {
            unusable.add(describe(jar, "not a file"));
        } else {
            new ZipFile(jar.toFile()).close();
            jars.put(jar, jar.toUri().toURL());
        }
    }

    /**
     * Instantiates the services that the jars declare until the filter accepts one. If it does, the jars become the
     * thread's context class loader, through which many libraries find their own parts.
     */
    <T> Search<T> search(Class<T> type, Filter<T> filter) {
        List<String> problems = new ArrayList<>(unusable);
        for (Path jar : jars.keySet()) {
            for (String name : declared(jar, type, problems)) {
                try {
                    T service = type.cast(
                            Class.forName(name, true, loader).getConstructor().newInstance());
                    if (filter.accepts(service)) {
                        Thread.currentThread().setContextClassLoader(loader);
                        return new Search<>(Optional.of(service), "");
                    }
                } catch (ReflectiveOperationException | SQLException | RuntimeException | LinkageError e) {
                    problems.add(describe(jar, "cannot load " + name + ": " + reason(e)));
                }
            }
        }
        return new Search<>(Optional.empty(), " directory=" + directory + String.join("", problems));
    }

    /** {@code ServiceLoader} would not say which jar has a faulty entry. */
    private static List<String> declared(Path jar, Class<?> type, List<String> problems) {
        try (ZipFile file = new ZipFile(jar.toFile())) {
            ZipEntry entry = file.getEntry("META-INF/services/" + type.getName());
            if (entry == null) {
                return List.of();
            }
            try (InputStream text = file.getInputStream(entry)) {
                return new String(text.readAllBytes(), UTF_8)
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(name -> !name.isEmpty())
                        .toList();
            }
        } catch (IOException e) {
            problems.add(describe(jar, "not a readable jar: " + e));
            return List.of();
        }
    }

    /** A driver's own message may quote the address with its password, so only the JVM's messages are shown. */
    private static String reason(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof LinkageError || cause instanceof ReflectiveOperationException
                ? cause.toString()
                : cause.getClass().getName();
    }

    private static String describe(Path path, String why) {
        return " unusable=" + path + " why=" + why;
    }

    /** Holds the jars of this process. The launcher passes the installation's directory. */
    private static final class Installed {
        static final AddedJars JARS = list();

        private static AddedJars list() {
            String named = System.getenv("LOCKER_DRIVERS");
            String standard = System.getProperty("locker.drivers");
            Path command = command();
            return new AddedJars(
                    named == null || named.isBlank() ? null : Path.of(named),
                    standard == null ? command.resolveSibling("drivers") : Path.of(standard),
                    command);
        }

        private static Path command() {
            try {
                return Path.of(AddedJars.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI());
            } catch (URISyntaxException e) {
                throw new IllegalStateException("The location of the command's jar is not a path.", e);
            }
        }
    }
}
