package io.locker.testsupport.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The launch configuration of MariaDB, which requires {@code mariadb-install-db} on the PATH to create its data. The
 * user {@code root} has no password. Commits do not wait for the disk.
 *
 * @param options further options for the server, which override the usual ones
 */
public record MariaDbLaunchConfig(List<String> options) implements ServerLaunchConfig {
    private static final int PATIENCE_MILLIS = 1_000;
    private static final int PROTOCOL = 10;

    /**
     * Creates a configuration with the given options.
     *
     * @param options further options for the server, such as {@code --read-only}
     */
    public MariaDbLaunchConfig(String... options) {
        this(List.of(options));
    }

    @Override
    public String name() {
        return "mariadb";
    }

    @Override
    public List<String> programs() {
        return List.of("mariadbd", "/usr/sbin/mariadbd", "/usr/libexec/mariadbd");
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        return List.of(List.of(
                "mariadb-install-db",
                "--no-defaults",
                "--datadir=" + data(instance),
                tmpdir(instance),
                "--user=" + System.getProperty("user.name"),
                "--auth-root-authentication-method=normal",
                "--skip-test-db"));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        Stream<String> usual = Stream.of(
                instance.program().toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + data(instance),
                tmpdir(instance),
                "--bind-address=127.0.0.1",
                "--port=" + instance.port(),
                "--socket=" + instance.directory().resolve("socket"),
                "--skip-name-resolve",
                "--max-connections=600",
                "--innodb-buffer-pool-size=32M",
                "--innodb-log-file-size=16M",
                "--innodb-flush-log-at-trx-commit=2");
        return Stream.concat(usual, options.stream()).toList();
    }

    /** A starting server deletes all temporary tables in this directory, including those of other servers. */
    private static String tmpdir(ServerInstance instance) {
        return "--tmpdir=" + instance.directory();
    }

    private static Path data(ServerInstance instance) {
        return instance.directory().resolve("data");
    }

    @Override
    public String url(int port) {
        return "mariadb://root@127.0.0.1:" + port + "/mysql";
    }

    /** Returns whether the server's greeting contains its protocol version rather than an error. */
    @Override
    public boolean isReady(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            byte[] greeting = socket.getInputStream().readNBytes(5);
            return greeting.length == 5 && greeting[4] == PROTOCOL;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(3);
    }
}
