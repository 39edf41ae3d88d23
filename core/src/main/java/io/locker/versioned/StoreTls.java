package io.locker.versioned;

import io.locker.internal.tls.CertificateExaminer;
import io.locker.internal.tls.Pem;
import io.locker.internal.tls.TlsContexts;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files of a TLS client. A store asks for the {@link #context} for each new connection, so that renewed files
 * take effect, and verifies the host name itself. This class is thread-safe.
 */
public final class StoreTls {
    /** The address parameters that name the files: {@code ca}, {@code cert} and {@code key}. */
    public static final Set<String> PARAMETERS = TlsOptions.PARAMETERS;

    private final TlsOptions files;

    private StoreTls(TlsOptions files) {
        this.files = files;
    }

    /**
     * Returns the files of an address, without reading them.
     *
     * @param request the address
     * @return the files; the JVM's settings apply if the address names none
     * @throws IllegalArgumentException if only one of {@code cert} and {@code key} is given
     */
    public static StoreTls of(OpenRequest request) {
        return new StoreTls(Objects.requireNonNull(TlsOptions.of(request.uri(), true, "")));
    }

    /**
     * Returns the given files, without reading them.
     *
     * @param ca the certificates to trust; null for the JVM's trust store
     * @param cert the client's certificate followed by its issuers; null for none
     * @param key the client's private key, which may be in the same file; null for none
     * @return the files
     * @throws IllegalArgumentException if only one of {@code cert} and {@code key} is given
     */
    public static StoreTls ofFiles(@Nullable Path ca, @Nullable Path cert, @Nullable Path key) {
        return new StoreTls(new TlsOptions(ca, cert, key));
    }

    /**
     * Reads the files. While they are unusable, as in the middle of a renewal, their last contents apply.
     *
     * @return the same instance for as long as the contents stay the same
     * @throws io.locker.api.BackendUnavailableException if the files have never been usable; a retry is safe
     */
    public SSLContext context() {
        return files.load().context();
    }

    /**
     * Reads the files as {@link #context} does, for a library that takes key managers.
     *
     * @return empty without a client certificate
     */
    public Optional<KeyManagerFactory> keyManagers() {
        return files.load().keyManagers();
    }

    /**
     * Reads the files as {@link #context} does, for a library that takes trust managers.
     *
     * @return empty if the JVM's trust store applies
     */
    public Optional<TrustManagerFactory> trustManagers() {
        return files.load().trustManagers();
    }

    /**
     * Creates a context from PEM texts.
     *
     * @param ca the certificates to trust; empty for the JVM's trust store
     * @param cert the client's certificate followed by its issuers; empty for none
     * @param key the private key of that certificate
     * @return a new context
     * @throws IllegalArgumentException if a text is malformed, or the key belongs to another certificate
     * @throws GeneralSecurityException if the JDK rejects a certificate or the key
     */
    public static SSLContext contextOf(byte[] ca, byte[] cert, byte[] key) throws GeneralSecurityException {
        TrustManagerFactory trust = ca.length == 0 ? null : TlsContexts.trustManagers(Pem.certificates(ca));
        if (cert.length == 0) {
            return TlsContexts.create(null, trust);
        }
        List<X509Certificate> chain = Pem.certificates(cert);
        return TlsContexts.create(TlsContexts.keyManagers(chain, Pem.key(key, chain.getFirst())), trust);
    }

    /**
     * Parses certificates.
     *
     * @param pem the content of a PEM file
     * @return its certificates, in their order
     * @throws IllegalArgumentException if it is malformed, or has no certificate
     */
    public static List<X509Certificate> certificatesOf(byte[] pem) {
        return Pem.certificates(pem);
    }

    /**
     * Checks the certificates of an address and of its servers, for {@code locker doctor}, and reports that the
     * connections are encrypted.
     *
     * @param request the address, and the timeout for each connect and each read
     * @param servers the servers, whose connections begin with a TLS handshake
     * @param checkup the checkup that receives the results
     */
    public static void examine(OpenRequest request, List<HostPort> servers, Checkup checkup) {
        CertificateExaminer.examine(request, true, servers, checkup);
    }
}
