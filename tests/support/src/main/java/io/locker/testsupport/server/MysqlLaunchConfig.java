package io.locker.testsupport.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The launch configuration of MySQL, which requires {@code mysqld} on the PATH. The user {@code root} has no password.
 * Commits do not wait for the disk.
 *
 * @param options further options for the server, which override the usual ones
 */
public record MysqlLaunchConfig(List<String> options) implements ServerLaunchConfig {
    /**
     * Creates a configuration with the given options.
     *
     * @param options further options for the server, such as {@code --read-only}
     */
    public MysqlLaunchConfig(String... options) {
        this(List.of(options));
    }

    @Override
    public String name() {
        return "mysql";
    }

    /** Returns the locations of {@code mysqld}, excluding the link of that name that MariaDB installs. */
    @Override
    public List<String> programs() {
        Stream<String> onPath = Programs.onPath("mysqld").stream()
                .filter(MysqlLaunchConfig::isMysql)
                .map(Path::toString);
        return Stream.concat(onPath, Stream.of("/opt/locker-test/mysql/bin/mysqld", "/usr/local/mysql/bin/mysqld"))
                .toList();
    }

    private static boolean isMysql(Path program) {
        try {
            return program.toRealPath().endsWith("mysqld");
        } catch (IOException absent) {
            return false;
        }
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        return List.of(mysqld(instance, "--initialize-insecure"));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> usual = mysqld(
                instance,
                "--bind-address=127.0.0.1",
                "--port=" + instance.port(),
                "--socket=" + instance.directory().resolve("socket"),
                "--mysqlx=OFF",
                "--max-connections=600",
                "--performance-schema=OFF",
                "--sync-binlog=0",
                "--innodb-flush-log-at-trx-commit=2");
        return Stream.concat(usual.stream(), options.stream()).toList();
    }

    private static List<String> mysqld(ServerInstance instance, String... options) {
        Stream<String> usual = Stream.of(
                instance.program().toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + instance.directory().resolve("data"),
                "--tmpdir=" + instance.directory(),
                "--innodb-buffer-pool-size=32M");
        return Stream.concat(usual, Stream.of(options)).toList();
    }

    @Override
    public String url(int port) {
        return "mysql://root@127.0.0.1:" + port + "/mysql";
    }

    @Override
    public boolean isReady(int port) {
        return new MariaDbLaunchConfig().isReady(port);
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(3);
    }
}
