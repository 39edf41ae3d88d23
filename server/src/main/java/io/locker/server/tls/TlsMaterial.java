package io.locker.server.tls;

import io.locker.internal.tls.Pem;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/**
 * The contents of the TLS files at one moment. Not a record, so that the key is never printed by accident.
 *
 * <p>A key must be unencrypted, in PKCS #8 or in OpenSSL's RSA or EC format. The node supports TLS 1.2 and 1.3.
 */
public final class TlsMaterial {
    private final PrivateKey key;
    private final List<X509Certificate> certificates;
    private final List<X509Certificate> trusted;

    private TlsMaterial(PrivateKey key, List<X509Certificate> certificates, List<X509Certificate> trusted) {
        this.key = key;
        this.certificates = List.copyOf(certificates);
        this.trusted = List.copyOf(trusted);
    }

    /** Parses the certificates, the key and the trusted CAs; throws IllegalArgumentException if they are invalid. */
    static TlsMaterial of(TlsFiles files, List<byte[]> contents) {
        List<X509Certificate> certificates =
                reading(files.certificates().toString(), () -> Pem.certificates(contents.getFirst()));
        PrivateKey key = reading(files.key().toString(), () -> Pem.key(contents.get(1), certificates.get(0)));
        List<X509Certificate> trusted = contents.size() < 3
                ? List.of()
                : reading(String.valueOf(files.trusted().orElse(null)), () -> Pem.certificates(contents.get(2)));
        checkValidity(files, certificates.getFirst());
        return new TlsMaterial(key, certificates, trusted);
    }

    private static <T> T reading(String file, Supplier<T> part) {
        try {
            return part.get();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " file=" + file, e);
        }
    }

    private static void checkValidity(TlsFiles files, X509Certificate certificate) {
        try {
            certificate.checkValidity();
        } catch (CertificateException e) {
            throw new IllegalArgumentException(
                    "The certificate has expired or is not yet valid. from="
                            + certificate.getNotBefore().toInstant() + " until="
                            + certificate.getNotAfter().toInstant() + " file=" + files.certificates(),
                    e);
        }
    }

    /** Returns the key of the certificate. */
    public PrivateKey key() {
        return key;
    }

    /** Returns the chain to present: this node's certificate, then its issuers. */
    public List<X509Certificate> certificates() {
        return certificates;
    }

    /** Returns the CA certificates; empty if no certificate is requested. */
    public List<X509Certificate> trusted() {
        return trusted;
    }
}
