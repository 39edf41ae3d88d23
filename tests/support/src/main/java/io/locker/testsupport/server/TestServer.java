package io.locker.testsupport.server;

import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.ServerLaunchConfig.ServerInstance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server for tests. A server that the tests started can be killed without warning, frozen, and restarted with the
 * same port and data.
 */
public final class TestServer implements AutoCloseable {
    private static final long LOG_TAIL = 4_000;

    /** Ends the server when the input ends, which it does when this process is no more, however it came to its end. */
    private static final String GUARD = "cat >/dev/null; kill -9 \"$1\" 2>/dev/null";

    private final String url;
    private final ServerLaunchConfig kind;
    private final @Nullable ServerInstance instance;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable TestProcess process;
    private @Nullable TestProcess guard;

    private TestServer(String url, ServerLaunchConfig kind, @Nullable ServerInstance instance) {
        this.url = url;
        this.kind = kind;
        this.instance = instance;
    }

    /** A server that somebody else runs. */
    static TestServer given(ServerLaunchConfig kind, String url) {
        return new TestServer(url, kind, null);
    }

    /** Starts a server and waits until it is ready. */
    static TestServer start(ServerLaunchConfig kind, ServerInstance instance) {
        TestServer server = new TestServer(kind.url(instance.port()), kind, instance);
        kind.prepare(instance).forEach(step -> run(instance, step));
        try {
            server.restart();
        } catch (RuntimeException | Error e) {
            server.close();
            throw e;
        }
        return server;
    }

    /**
     * Returns the server's URL.
     *
     * @return the URL
     */
    public String url() {
        return url;
    }

    /**
     * Returns the port on the loopback address.
     *
     * @return the port
     * @throws UnsupportedOperationException if the server is external
     */
    public int port() {
        return place().port();
    }

    /**
     * Returns the server's own directory, with its data and {@code server.log}.
     *
     * @return the directory
     * @throws UnsupportedOperationException if the server is external
     */
    public Path directory() {
        return place().directory();
    }

    private ServerInstance place() {
        if (instance == null) {
            throw new UnsupportedOperationException(
                    "The test did not start this server, so it must not stop or change it. url=" + url);
        }
        return instance;
    }

    /**
     * Starts the server on its port and its data, and waits until it is ready. Does nothing if the server is already
     * running.
     */
    public void restart() {
        launch();
        Await.until(kind.startsWithin(), kind.name() + " on port " + port() + " serves", () -> {
            if (!isAlive()) {
                throw new IllegalStateException("The server exited during its start. kind=" + kind.name() + log());
            }
            return kind.isReady(port());
        });
    }

    /** Kills the server, deletes its data, starts it on the same port, and waits until it is ready. */
    public void restartEmpty() {
        restartPreparedAs(kind);
    }

    /**
     * Like {@link #restartEmpty}, but another configuration makes the new data, such as that of a standby.
     *
     * @param source the configuration whose preparation runs
     */
    public void restartPreparedAs(ServerLaunchConfig source) {
        ServerInstance here = place();
        kill();
        try {
            delete(here.directory());
            Files.createDirectory(here.directory());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        source.prepare(here).forEach(step -> run(here, step));
        restart();
    }

    /** Starts the server on its port and its data, and does not wait. Does nothing if the server is already running. */
    public void launch() {
        ServerInstance here = place();
        lock.lock();
        try {
            if (isAlive()) {
                return;
            }
            process = logged(here, kind.command(here)).start();
            // A signal to this process group must not end the guard, because the server may be in another group.
            guard = TestProcess.command(
                            Programs.inOwnSession(List.of("sh", "-c", GUARD, "guard", Long.toString(process.pid()))))
                    .pipeOutput()
                    .start();
        } finally {
            lock.unlock();
        }
    }

    /** Kills the server forcibly, and waits for its end. */
    public void kill() {
        place();
        lock.lock();
        try {
            if (process == null) {
                return;
            }
            // The guard first: the number of a process that has ended may be given to another one.
            if (guard != null) {
                guard.close();
            }
            List<ProcessHandle> parts = process.descendants();
            process.close();
            Await.until(
                    "the parts of " + kind.name() + " end", () -> parts.stream().noneMatch(ProcessHandle::isAlive));
            process = null;
        } finally {
            lock.unlock();
        }
    }

    /** Sends the server {@code SIGTERM}, and waits for its end. */
    public void terminate() {
        signal("TERM");
        Await.until(kind.startsWithin(), kind.name() + " ends", () -> !isAlive());
        kill();
    }

    /** Freezes the server: it accepts connections, but does not respond. */
    public void freeze() {
        signal("STOP");
    }

    /** Resumes a frozen server. */
    public void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        ServerInstance here = place();
        lock.lock();
        try {
            if (process == null) {
                throw new IllegalStateException("The server is not running. kind=" + kind.name());
            }
            String kill = "kill -" + name + " ";
            List<ProcessHandle> parts;
            // Until it has stopped, the server can start a process that the list does not have.
            do {
                StringBuilder script = new StringBuilder(kill + process.pid() + " || exit; ");
                parts = process.descendants();
                parts.forEach(part -> script.append(kill).append(part.pid()).append("; "));
                run(here, List.of("sh", "-c", script + "true")); // a part may have ended meanwhile
                if (name.equals("STOP")) {
                    Signals.awaitStopped(process.pid());
                    parts.forEach(part -> Signals.awaitStopped(part.pid()));
                }
            } while (name.equals("STOP") && !parts.containsAll(process.descendants()));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Tests whether the server's process is alive, even if it is frozen.
     *
     * @return true if the process is alive or the server is external
     */
    public boolean isAlive() {
        lock.lock();
        try {
            return instance == null || (process != null && process.isAlive());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the ids of the server's process and of its descendants.
     *
     * @return the ids; empty if the server was killed or is external
     */
    public List<Long> pids() {
        lock.lock();
        try {
            if (process == null) {
                return List.of();
            }
            return Stream.concat(
                            Stream.of(process.pid()),
                            process.descendants().stream().map(ProcessHandle::pid))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    private static TestProcess.Builder logged(ServerInstance instance, List<String> command) {
        return TestProcess.command(command)
                .directory(instance.directory())
                .appendOutputTo(instance.directory().resolve("server.log"));
    }

    private static void run(ServerInstance instance, List<String> command) {
        try (TestProcess step = logged(instance, command).start()) {
            if (step.exitCode() != 0) {
                throw new IllegalStateException("A command failed. command=" + command + " log=" + step.out());
            }
        }
    }

    private String log() {
        try {
            String said = Files.readString(directory().resolve("server.log"), StandardCharsets.ISO_8859_1);
            return " log=" + said.substring((int) Math.max(0, said.length() - LOG_TAIL));
        } catch (IOException e) {
            return " log=" + e;
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }

    /** Kills the server and removes its data; an external server is left alone. */
    @Override
    public void close() {
        if (instance == null) {
            return;
        }
        kill();
        try {
            delete(instance.directory());
        } catch (IOException | UncheckedIOException e) {
            instance.directory().toFile().deleteOnExit();
        }
    }

    @Override
    public String toString() {
        return kind.name() + " at " + url;
    }
}
