package io.locker.server.tls;

import io.locker.internal.tls.TlsContexts;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS configuration that is reloaded when its files change. Each new connection uses the current files, and open
 * connections are not affected. A reload creates new contexts, so no session from an old certificate is resumed with a
 * new one.
 */
public final class ReloadingTls implements AutoCloseable {
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private final TlsFiles files;
    private final WatchedFiles<TlsMaterial> watched;
    private final Supplier<SSLContext> context;
    private final Supplier<X509TrustManager> trust = each(ReloadingTls::trust);

    private ReloadingTls(TlsFiles files, WatchedFiles<TlsMaterial> watched) {
        this.files = files;
        this.watched = watched;
        context = each(ReloadingTls::context);
        SSLContext _ = context.get();
    }

    /**
     * Reads the files, and starts polling them. The caller closes the result.
     *
     * @param what a description of the files, for messages
     * @param every the polling interval
     * @throws IllegalArgumentException if the files cannot be read or do not match, or a certificate is not currently
     *     valid
     */
    public static ReloadingTls open(String what, TlsFiles files, Duration every) {
        List<Path> paths = new ArrayList<>(List.of(files.certificates(), files.key()));
        files.trusted().ifPresent(paths::add);
        return new ReloadingTls(
                files, WatchedFiles.open(what, paths, contents -> TlsMaterial.of(files, contents), every));
    }

    /** Returns whether connecting clients must present a certificate. */
    public ClientAuth clientAuth() {
        return files.clientAuth();
    }

    /** Returns a thread-safe supplier of a value that is derived from the files, and again whenever they change. */
    public <T> Supplier<T> each(Function<TlsMaterial, T> making) {
        return new Each<>(making);
    }

    private final class Each<T> implements Supplier<T> {
        private final Function<TlsMaterial, T> making;
        private volatile @Nullable Made<T> last;

        Each(Function<TlsMaterial, T> making) {
            this.making = making;
        }

        @Override
        public T get() {
            TlsMaterial present = watched.value();
            Made<T> made = last;
            if (made == null || made.of() != present) {
                made = new Made<>(present, making.apply(present));
                last = made;
            }
            return made.what();
        }
    }

    private record Made<T>(TlsMaterial of, T what) {}

    /** Creates the server's TLS engine for an incoming connection. */
    public SSLEngine serverEngine() {
        return serverEngine(context.get());
    }

    SSLEngine serverEngine(SSLContext source) {
        SSLEngine engine = source.createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setUseCipherSuitesOrder(true);
        switch (files.clientAuth()) {
            case REQUIRE -> parameters.setNeedClientAuth(true);
            case WANT -> parameters.setWantClientAuth(true);
            case NONE -> parameters.setWantClientAuth(false);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Creates a TLS engine for a connection to another node, whose certificate must have the host name or IP address.
     */
    public SSLEngine clientEngine(String host, int port) {
        return clientEngine(context.get(), host, port);
    }

    static SSLEngine clientEngine(SSLContext source, String host, int port) {
        SSLEngine engine = source.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Returns whether a handshake would accept a client with this certificate chain.
     *
     * @param chain the client's certificate, then its issuers; empty if it presented none
     */
    public boolean admits(List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            return files.clientAuth() != ClientAuth.REQUIRE;
        }
        if (files.clientAuth() == ClientAuth.NONE) {
            return false;
        }
        try {
            trust.get()
                    .checkClientTrusted(
                            chain.toArray(X509Certificate[]::new),
                            chain.getFirst().getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Returns the earliest expiry of the certificates in the current chain. */
    public Instant expiry() {
        return watched.value().certificates().stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private static X509TrustManager trust(TlsMaterial material) {
        try {
            return (X509TrustManager)
                    TlsContexts.trustManagers(material.trusted()).getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("TLS cannot be set up with these files. detail=" + e.getMessage(), e);
        }
    }

    private static SSLContext context(TlsMaterial material) {
        try {
            return TlsContexts.create(
                    TlsContexts.keyManagers(material.certificates(), material.key()),
                    TlsContexts.trustManagers(material.trusted()));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("TLS cannot be set up with these files. detail=" + e.getMessage(), e);
        }
    }

    /** Stops polling the files. The last contents stay in use. */
    @Override
    public void close() {
        watched.close();
    }
}
