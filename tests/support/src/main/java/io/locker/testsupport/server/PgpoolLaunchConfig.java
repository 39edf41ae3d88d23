package io.locker.testsupport.server;

import java.nio.file.Path;
import java.util.List;

/**
 * Pgpool-II in front of a PostgreSQL primary and its standby. The standby gets every query that Pgpool-II may balance.
 *
 * @param primary the port of the primary
 * @param standby the port of the standby
 * @param settings further lines of {@code pgpool.conf}
 */
public record PgpoolLaunchConfig(int primary, int standby, String settings) implements ServerLaunchConfig {
    /** Version 4.4 renames {@code socket_dir}, and each version ignores the other name. */
    private static final String CONFIGURATION = """
            backend_clustering_mode = 'streaming_replication'
            listen_addresses = '127.0.0.1'
            port = @port@
            pcp_listen_addresses = ''
            socket_dir = '@directory@'
            unix_socket_directories = '@directory@'
            pcp_socket_dir = '@directory@'
            logdir = '@directory@'
            pid_file_name = '@directory@/pid'
            pool_passwd = ''
            sr_check_user = 'postgres'
            backend_hostname0 = '127.0.0.1'
            backend_port0 = @primary@
            backend_weight0 = 0
            backend_hostname1 = '127.0.0.1'
            backend_port1 = @standby@
            backend_weight1 = 1
            """;

    @Override
    public String name() {
        return "pgpool";
    }

    @Override
    public List<String> programs() {
        return List.of("pgpool", "/usr/sbin/pgpool");
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        String configuration = CONFIGURATION
                .replace("@port@", Integer.toString(instance.port()))
                .replace("@primary@", Integer.toString(primary))
                .replace("@standby@", Integer.toString(standby))
                .replace("@directory@", instance.directory().toString());
        return List.of(List.of(
                "sh", "-c", "printf '%s\\n' \"$1\" >pgpool.conf && : >pcp.conf", "sh", configuration + settings));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        Path directory = instance.directory();
        return List.of(
                instance.program().toString(),
                "-n",
                "-f",
                directory.resolve("pgpool.conf").toString(),
                "-F",
                directory.resolve("pcp.conf").toString());
    }

    @Override
    public String url(int port) {
        return PostgresLaunchConfig.PLAIN.url(port);
    }

    @Override
    public boolean isReady(int port) {
        return PostgresLaunchConfig.PLAIN.isReady(port);
    }
}
