package io.locker.testsupport.server;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Locates the local programs that tests use, each identified by its kind, such as {@code redis} or {@code node}.
 *
 * <p>Two environment variables each take a comma-separated list of kinds, or {@code all} (which excludes Locker's own
 * server). {@code LOCKER_TEST_HIDE} lists the kinds to treat as missing, so that a fully equipped machine can behave
 * like a bare one. {@code LOCKER_TEST_REQUIRE} lists the kinds whose absence fails tests instead of skipping them.
 */
public final class Programs {

    /** The kind of Locker's own server, which the build makes. */
    private static final String OWN = "locker";

    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private Programs() {}

    /**
     * Finds a program; if it is missing, skips the test, or fails it if the kind is required.
     *
     * @param kind the kind of program
     * @param places plain names, to be looked up on the PATH, and absolute paths, in which {@code *} stands for one
     *     directory of any name; in order of preference
     * @return the program
     */
    public static Path need(String kind, String... places) {
        return find(kind, List.of(places)).orElseGet(() -> missing(kind, "none of " + List.of(places) + " was found"));
    }

    /** Finds a program, the greatest version first where a place has several. */
    static Optional<Path> find(String kind, List<String> places) {
        if (isHidden(kind)) {
            return Optional.empty();
        }
        return places.stream()
                .flatMap(place -> (place.startsWith("/") ? matching(place) : onPath(place)).stream())
                .findFirst();
    }

    /**
     * Skips the test that needs something absent, or fails it if the kind is required. Prints the reason once for each
     * kind, because Maven only counts skipped tests.
     *
     * @param kind the kind of program or facility
     * @param why what is absent
     * @return never
     */
    public static Path missing(String kind, String why) {
        String reason = "There is no " + kind + ": " + (isHidden(kind) ? "LOCKER_TEST_HIDE names it" : why) + ".";
        if (names("LOCKER_TEST_REQUIRE", kind)) {
            throw new AssertionError(reason + " LOCKER_TEST_REQUIRE=" + System.getenv("LOCKER_TEST_REQUIRE"));
        }
        if (REPORTED.add(kind)) {
            System.err.println("Some tests are skipped. " + reason);
        }
        return Assumptions.abort(reason);
    }

    static boolean isHidden(String kind) {
        return names("LOCKER_TEST_HIDE", kind);
    }

    private static boolean names(String variable, String kind) {
        return names(System.getenv(), variable, kind);
    }

    static boolean names(Map<String, String> environment, String variable, String kind) {
        Set<String> named =
                Set.copyOf(Arrays.asList(environment.getOrDefault(variable, "").split("[, ]+", -1)));
        return named.contains(kind) || (named.contains("all") && !kind.equals(OWN));
    }

    /**
     * Returns a command that runs in a session of its own, where the system has {@code setsid}. The terminal's signals
     * do not reach it, and Linux's autogroups give it a share of the processors for itself.
     */
    static List<String> inOwnSession(List<String> command) {
        return Stream.concat(onPath("setsid").stream().limit(1).map(Path::toString), command.stream())
                .toList();
    }

    /** Returns each program of that name in the absolute directories of the PATH. */
    static List<Path> onPath(String name) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .filter(directory -> new File(directory).isAbsolute())
                .map(directory -> new File(directory, name))
                .filter(File::canExecute)
                .map(File::toPath)
                .toList();
    }

    private static List<Path> matching(String place) {
        int star = place.indexOf("/*/");
        if (star < 0) {
            return Files.isExecutable(Path.of(place)) ? List.of(Path.of(place)) : List.of();
        }
        Path parent = Path.of(place.substring(0, star + 1));
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        Map<Double, Path> byVersion = new TreeMap<>(Collections.reverseOrder());
        try (DirectoryStream<Path> versions = Files.newDirectoryStream(parent)) {
            for (Path version : versions) {
                Path program = version.resolve(place.substring(star + 3));
                if (Files.isExecutable(program)) {
                    String number = version.getFileName().toString().replaceAll("[^0-9.]", "");
                    byVersion.put(number.matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(number) : 0, program);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ArrayList<>(byVersion.values());
    }
}
