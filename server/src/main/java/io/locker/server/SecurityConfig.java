package io.locker.server;

import io.locker.server.access.AccessFiles;
import io.locker.server.http.UiSettings;
import io.locker.server.tls.ListenRules;
import io.locker.server.tls.ListenRules.Audience;
import io.locker.server.tls.ListenRules.Listener;
import io.locker.server.tls.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a node is protected.
 *
 * @param access where it is written who may do what; empty: everybody may do everything
 * @param clients the certificates of the ports for clients; empty: they talk in the open
 * @param peers the certificates of the port for other nodes; empty: they talk in the open
 * @param audit the file of the audit; empty: it goes to the log alone
 * @param exposure what it may do in the open
 */
public record SecurityConfig(
        Optional<AccessFiles> access,
        Optional<TlsFiles> clients,
        Optional<TlsFiles> peers,
        Optional<Path> audit,
        Exposure exposure) {
    private static final SecurityConfig NONE =
            new SecurityConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);

    /**
     * What a node may do in the open.
     *
     * @param insecure whether it may listen beyond this machine without protection
     * @param httpHosts further names under which it is served by HTTP where everybody may do everything
     * @param ui whether it serves the web page, and what viewers can do there
     */
    public record Exposure(boolean insecure, Set<String> httpHosts, UiSettings.Mode ui) {
        /**
         * Copies the names.
         *
         * @param insecure whether it may listen beyond this machine without protection
         * @param httpHosts further names under which it is served by HTTP
         * @param ui whether it serves the web page
         */
        public Exposure {
            httpHosts = Set.copyOf(httpHosts);
        }

        /**
         * Describes a node without the web page.
         *
         * @param insecure whether it may listen beyond this machine without protection
         * @param httpHosts further names under which it is served by HTTP
         */
        public Exposure(boolean insecure, Set<String> httpHosts) {
            this(insecure, httpHosts, UiSettings.Mode.OFF);
        }
    }

    /**
     * Describes a node that has no further names.
     *
     * @param access where it is written who may do what
     * @param clients the certificates of the ports for clients
     * @param peers the certificates of the port for other nodes
     * @param audit the file of the audit
     * @param insecure whether the node may listen beyond this machine without protection
     */
    public SecurityConfig(
            Optional<AccessFiles> access,
            Optional<TlsFiles> clients,
            Optional<TlsFiles> peers,
            Optional<Path> audit,
            boolean insecure) {
        this(access, clients, peers, audit, new Exposure(insecure, Set.of()));
    }

    /**
     * Says whether the node may listen beyond this machine without protection.
     *
     * @return whether it may
     */
    public boolean insecure() {
        return exposure.insecure();
    }

    /**
     * Returns no protection at all, for a node that is not reached from other machines.
     *
     * @return everybody may do everything, and in the open
     */
    public static SecurityConfig none() {
        return NONE;
    }

    /**
     * Checks that a node may listen where it would.
     *
     * @param listen the name or number at which it listens
     * @throws IllegalArgumentException if it may not; says what is missing
     */
    public void check(String listen) {
        ListenRules.check(
                List.of(
                        new Listener("grpc-port", listen, Audience.CLIENTS, clients),
                        new Listener("http-port", listen, Audience.CLIENTS, clients),
                        new Listener("peer-port", listen, Audience.NODES, peers)),
                access.isPresent(),
                exposure.insecure());
    }
}
