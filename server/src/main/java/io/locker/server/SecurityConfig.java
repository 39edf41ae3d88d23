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
