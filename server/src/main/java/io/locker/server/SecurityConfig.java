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
 * The security settings of a node: access control, TLS and auditing.
 *
 * @param access the access control files; if empty, every client has full access
 * @param clients the TLS files for the client ports; if empty, client traffic is not encrypted
 * @param peers the TLS files for the peer port; if empty, traffic between nodes is not encrypted
 * @param audit the audit file; if empty, audit records go only to the logger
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
     * The settings that control what a node exposes to the network.
     *
     * @param insecure whether the node may accept remote connections without TLS and access control
     * @param httpHosts additional host names to accept over HTTP when access control is off
     * @param ui whether the node serves the web page, and what viewers can do there
     * @param uiKeepsObserving whether the leader reads the locks while nobody views the page
     */
    public record Exposure(boolean insecure, Set<String> httpHosts, UiSettings.Mode ui, boolean uiKeepsObserving) {
        public Exposure {
            httpHosts = Set.copyOf(httpHosts);
        }

        /** Creates the settings for a node that does not serve the web page. */
        public Exposure(boolean insecure, Set<String> httpHosts) {
            this(insecure, httpHosts, UiSettings.Mode.OFF, false);
        }
    }

    /** Creates the settings for a node without additional HTTP host names. */
    public SecurityConfig(
            Optional<AccessFiles> access,
            Optional<TlsFiles> clients,
            Optional<TlsFiles> peers,
            Optional<Path> audit,
            boolean insecure) {
        this(access, clients, peers, audit, new Exposure(insecure, Set.of()));
    }

    /** Returns settings without TLS or access control, for a node that accepts only local connections. */
    public static SecurityConfig none() {
        return NONE;
    }

    /**
     * Checks that these settings allow a node to listen on a host name or IP address.
     *
     * @throws IllegalArgumentException if the address requires protection that is not configured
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
