package io.locker.server;

import io.locker.server.access.AccessControl;
import io.locker.server.access.Audit;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.http.UiSettings;
import io.locker.server.http.request.AllowedHosts;
import io.locker.server.tls.ListenRules;
import io.locker.server.tls.PeerCertificateCheck;
import io.locker.server.tls.ReloadingTls;
import io.locker.server.tls.TlsFiles;
import io.locker.server.tls.WatchedFiles;
import io.locker.spi.TimeSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** The security components of a running node: certificates, access control and the audit log. */
final class NodeSecurity implements AutoCloseable {
    private static final String FOR_CLIENTS = "certificates for clients";
    private static final String FOR_NODES = "certificates for other nodes";

    private final SecurityConfig security;
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final Audit audit;
    private final Optional<ReloadingTls> clients;
    private final Optional<ReloadingTls> peers;

    /** Reads the files; throws IllegalArgumentException if one of them cannot be read. */
    NodeSecurity(SecurityConfig security, TimeSource time, LongSupplier clock) {
        this.security = security;
        boolean done = false;
        try {
            audit = new Audit(security.audit(), time, clock);
            closing.push(audit::close);
            clients = security.clients().map(files -> tls(FOR_CLIENTS, files));
            peers = security.peers().map(files -> tls(FOR_NODES, files));
            done = true;
        } finally {
            if (!done) {
                close();
            }
        }
    }

    /** Reads the files once, and writes none; throws IllegalArgumentException if one of them is invalid. */
    static void checkFiles(SecurityConfig security, String host) {
        security.clients()
                .ifPresent(files -> ReloadingTls.open(FOR_CLIENTS, files, WatchedFiles.EVERY)
                        .close());
        security.peers().ifPresent(files -> {
            try (ReloadingTls tls = ReloadingTls.open(FOR_NODES, files, WatchedFiles.EVERY)) {
                PeerCertificateCheck.check(tls, host);
            }
        });
        security.access().ifPresent(AccessControl::checkFiles);
        security.audit().ifPresent(file -> {
            Path target = Files.exists(file) ? file : file.toAbsolutePath().getParent();
            if (target == null || Files.isDirectory(file) || !Files.isWritable(target)) {
                throw new IllegalArgumentException("The audit file cannot be written. file=" + file);
            }
        });
    }

    /** Only warns, because a node on its own works with any certificate. */
    void warnAboutPeerCertificate(String host) {
        try {
            peers.ifPresent(tls -> PeerCertificateCheck.check(tls, host));
        } catch (IllegalArgumentException e) {
            System.getLogger(NodeSecurity.class.getName()).log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private ReloadingTls tls(String what, TlsFiles files) {
        ReloadingTls tls = ReloadingTls.open(what, files, WatchedFiles.EVERY);
        closing.push(tls::close);
        return tls;
    }

    Optional<ReloadingTls> clients() {
        return clients;
    }

    Optional<ReloadingTls> peers() {
        return peers;
    }

    /** Returns the authenticator for a server; throws IllegalArgumentException if its files cannot be read. */
    ClientAuthenticator admission(ConnectionAcceptor server) {
        return security.access()
                .<ClientAuthenticator>map(files -> {
                    AccessControl control = new AccessControl(files, server, audit, WatchedFiles.EVERY);
                    closing.push(control::close);
                    return control;
                })
                .orElseGet(() -> ClientAuthenticator.open(server, audit));
    }

    /** Returns the host names that the node accepts over HTTP; all names if every client must authenticate. */
    AllowedHosts names(ServerConfig config) {
        if (security.access().isPresent()) {
            return AllowedHosts.any();
        }
        Set<String> names = new HashSet<>(security.exposure().httpHosts());
        names.add(config.self().host());
        names.add(config.listen());
        config.cluster().nodes().forEach(node -> names.add(node.host()));
        config.cluster().unqualified().forEach(node -> names.add(node.host()));
        return AllowedHosts.of(names, !ListenRules.isLoopback(config.listen()));
    }

    /** Returns the settings of the web page. */
    UiSettings ui(ServerConfig config) {
        String scheme = clients.isPresent() ? "lockers://" : "locker://";
        return new UiSettings(
                security.exposure().ui(),
                scheme + config.self().grpc(),
                security.exposure().uiKeepsObserving());
    }

    /** Stops polling the files, and closes the audit log. */
    @Override
    public void close() {
        closing.forEach(Runnable::run);
        closing.clear();
    }
}
