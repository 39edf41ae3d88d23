package io.locker.testsupport.server;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.ServerLaunchConfig.ServerInstance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds real servers for tests, using the first source that has one.
 *
 * <ol>
 *   <li>The URL in the variable {@code LOCKER_TEST_X}, such as {@code LOCKER_TEST_REDIS}, for a {@linkplain #shared
 *       shared} server.
 *   <li>A program on the PATH or in one of the usual places: started on a free port of the loopback address, in a
 *       directory of its own, and stopped with this process.
 *   <li>A program that a Maven artifact on the class path provides.
 *   <li>None: the test is skipped with the reason, or fails where the kind is {@linkplain Programs required}.
 * </ol>
 *
 * <p>A server that merely listens on its usual port is never used. Nothing is started in containers.
 */
public final class TestServers {
    private static final Pattern VERSION = Pattern.compile("[0-9]+(\\.[0-9]+)+");
    private static final int TRIES = 3;

    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final Map<String, TestServer> SHARED = new TreeMap<>();

    /**
     * Apart from {@link #LOCK}, because a shared server may wait for another thread to start a server that it needs.
     */
    private static final ReentrantLock PROGRAMS_LOCK = new ReentrantLock();

    private static final Map<String, Optional<Path>> PROGRAMS = new TreeMap<>();
    private static final Map<String, Use> USES = Collections.synchronizedMap(new TreeMap<>());
    private static final Map<List<String>, String> VERSIONS = new ConcurrentHashMap<>();
    private static final Set<TestServer> STARTED = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> STARTED.forEach(TestServer::close), "stops-servers"));
    }

    private TestServers() {}

    /** What was used of one kind; the source is null if there is none. */
    private record Use(String source, int times) {}

    /**
     * Returns the server of a kind that all tests of this process share. Each test uses its own names on it.
     *
     * @param kind the kind of server
     * @return the server, ready for clients; the caller must not close it
     */
    public static TestServer shared(ServerLaunchConfig kind) {
        LOCK.lock();
        try {
            TestServer server = SHARED.get(kind.name());
            if (server == null) {
                String given = System.getenv(variable(kind));
                server = given == null || given.isEmpty() || Programs.isHidden(kind.name())
                        ? start(kind)
                        : TestServer.given(kind, given);
                SHARED.put(kind.name(), server);
            }
            count(kind, server.url().equals(System.getenv(variable(kind))) ? "given by " + variable(kind) : "");
            return server;
        } finally {
            LOCK.unlock();
        }
    }

    /**
     * Starts a server for a single test, which may stop or change it. Several threads may start servers concurrently.
     *
     * @param kind the kind of server
     * @return the server, ready for clients; it stops when the caller closes it, or at the latest when this process
     *     exits
     */
    public static TestServer own(ServerLaunchConfig kind) {
        TestServer server = start(kind);
        count(kind, "");
        return server;
    }

    private static void count(ServerLaunchConfig kind, String given) {
        String source = given.isEmpty()
                ? version(kind) + " " + program(kind).map(Path::toString).orElse("")
                : given;
        USES.merge(kind.name() + " " + source, new Use(source, 1), (was, more) -> new Use(source, was.times() + 1));
    }

    private static TestServer start(ServerLaunchConfig kind) {
        Path program = program(kind).orElseGet(() -> giveUp(kind));
        for (int tries = 1; ; tries++) {
            try {
                Path directory = Files.createTempDirectory("locker-" + kind.name() + "-");
                TestServer server = TestServer.start(kind, new ServerInstance(program, directory, freePort()));
                STARTED.add(server);
                kind.afterFirstStart(server.port());
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (IllegalStateException e) {
                // Somebody else may have taken the port meanwhile.
                if (tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    private static Path giveUp(ServerLaunchConfig kind) {
        String why = "none of " + kind.programs() + " was found, and no artifact has it; install one, or set "
                + variable(kind);
        USES.put(kind.name(), new Use("SKIPPED: " + why, 0));
        return Programs.missing(kind.name(), why);
    }

    private static String variable(ServerLaunchConfig kind) {
        return "LOCKER_TEST_" + kind.name().toUpperCase(Locale.ROOT);
    }

    private static Optional<Path> program(ServerLaunchConfig kind) {
        PROGRAMS_LOCK.lock();
        try {
            return PROGRAMS.computeIfAbsent(kind.name(), absent -> {
                try {
                    Optional<Path> installed = Programs.find(kind.name(), kind.programs());
                    return installed.isPresent() || Programs.isHidden(kind.name()) ? installed : kind.unpack();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } finally {
            PROGRAMS_LOCK.unlock();
        }
    }

    private static String version(ServerLaunchConfig kind) {
        List<String> command = program(kind).map(kind::version).orElseGet(List::of);
        return command.isEmpty() ? "?" : VERSIONS.computeIfAbsent(command, TestServers::askVersion);
    }

    private static String askVersion(List<String> command) {
        try {
            Matcher version =
                    VERSION.matcher(TestProcess.command(command).run(Await.SOON).output());
            return version.find() ? version.group() : "?";
        } catch (UncheckedIOException | Await.OutOfTime e) {
            return "?";
        }
    }

    /**
     * Lists the servers that the tests of this process have used so far.
     *
     * @return one line for each server, with its kind, version, source, and the number of times that tests requested
     *     it; empty if no test requested a server
     */
    public static List<String> table() {
        List<String> lines = new ArrayList<>();
        synchronized (USES) {
            USES.forEach((key, use) -> lines.add(
                    String.format(Locale.ROOT, "%-12s %4d x  %s", key.split(" ", 2)[0], use.times(), use.source())));
        }
        return lines;
    }

    /**
     * Finds a free port on the loopback address, and reserves it against other tests.
     *
     * @return the port
     */
    public static int freePort() {
        return Ports.free();
    }
}
