package io.locker.testsupport.server;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * PgBouncer in front of a PostgreSQL server. In transaction mode each transaction of a client gets any connection to
 * the server.
 *
 * @param port the port of the server behind it
 * @param connections how many connections to the server all clients share
 * @param mode {@code transaction} or {@code session}
 */
public record PgBouncerLaunchConfig(int port, int connections, String mode) implements ServerLaunchConfig {
    private static final String CONFIGURATION = "pgbouncer.ini";

    /** Writes what it is given to a file of that name in the working directory. */
    private static final String WRITE = "printf '%s' \"$1\" >\"$2\"";

    /**
     * Returns a configuration for a PgBouncer in front of the given server.
     *
     * @param server the server
     * @return a configuration in transaction mode, with one server connection shared by all clients
     */
    public static PgBouncerLaunchConfig inFrontOf(TestServer server) {
        return new PgBouncerLaunchConfig(server.port(), 1, "transaction");
    }

    @Override
    public String name() {
        return "pgbouncer";
    }

    @Override
    public List<String> programs() {
        return List.of("pgbouncer", "/usr/sbin/pgbouncer");
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        String configuration = String.join(
                "\n",
                "[databases]",
                "* = host=127.0.0.1 user=postgres port=" + port,
                "[pgbouncer]",
                "listen_addr = 127.0.0.1",
                "listen_port = " + instance.port(),
                "unix_socket_dir =",
                "auth_type = any",
                "pool_mode = " + mode,
                "max_client_conn = 1000",
                "default_pool_size = " + connections,
                "server_round_robin = 1",
                "");
        List<List<String>> steps = new ArrayList<>();
        steps.add(List.of("sh", "-c", WRITE, "sh", configuration, CONFIGURATION));
        if (UnprivilegedUser.isNeeded()) {
            steps.add(UnprivilegedUser.owns(instance.directory()));
        }
        return steps;
    }

    @Override
    public List<String> command(ServerInstance instance) {
        Path configuration = instance.directory().resolve(CONFIGURATION);
        return UnprivilegedUser.runs(List.of(instance.program().toString(), configuration.toString()));
    }

    @Override
    public String url(int port) {
        return "postgresql://postgres@127.0.0.1:" + port + "/postgres";
    }
}
