package io.locker.internal.tls;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.text.UnusableFileException;
import io.locker.internal.text.UserFile;
import io.locker.spi.BackendUri;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files of a TLS client: the address parameters {@code ca}, {@code cert} and {@code key}.
 *
 * <p>A backend calls {@link #load} for each new connection, so renewed files take effect in a running client. Host name
 * verification is up to the backend. This class is thread-safe.
 */
public final class TlsOptions {
    /** The names of the address parameters. */
    public static final Set<String> PARAMETERS = Set.of("ca", "cert", "key");

    private final @Nullable Path ca;
    private final @Nullable Path cert;
    private final @Nullable Path key;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile @Nullable Cached cached;

    /**
     * The contents of the files at one moment.
     *
     * @param context for libraries that take a context; the JVM's default context if no file is given
     * @param keyManagers for libraries built on Netty; empty without {@code cert}
     * @param trustManagers for libraries built on Netty; empty without {@code ca}
     */
    public record Loaded(
            SSLContext context, Optional<KeyManagerFactory> keyManagers, Optional<TrustManagerFactory> trustManagers) {}

    private record Cached(List<byte[]> contents, Loaded loaded) {}

    /**
     * Creates options without reading the files.
     *
     * @param ca the certificates to trust, or null for the JVM's trust store
     * @param cert the client's certificate followed by its issuers, or null for none
     * @param key the client's private key, or null for none; may be the same file as {@code cert}
     * @throws IllegalArgumentException if only one of {@code cert} and {@code key} is given
     */
    public TlsOptions(@Nullable Path ca, @Nullable Path cert, @Nullable Path key) {
        if ((cert == null) != (key == null)) {
            throw new IllegalArgumentException(
                    "The parameters cert and key must be given together. missing=" + (cert == null ? "cert" : "key"));
        }
        this.ca = ca;
        this.cert = cert;
        this.key = key;
    }

    /**
     * Returns the options of an address, without reading the files.
     *
     * @param tlsScheme the scheme to suggest if the address does not enable TLS, such as {@code etcds}
     * @return the options, or null if TLS is not enabled
     * @throws IllegalArgumentException if files are given without TLS, or only one of {@code cert} and {@code key}
     */
    public static @Nullable TlsOptions of(BackendUri uri, boolean enabled, String tlsScheme) {
        if (enabled) {
            return new TlsOptions(
                    uri.file("ca").orElse(null),
                    uri.file("cert").orElse(null),
                    uri.file("key").orElse(null));
        }
        if (PARAMETERS.stream().anyMatch(uri.parameters()::containsKey)) {
            throw requiresTls(uri, tlsScheme + "://");
        }
        return null;
    }

    /** Returns the error for files in an address without TLS, given what would turn TLS on. */
    static IllegalArgumentException requiresTls(BackendUri uri, String enforcement) {
        return new IllegalArgumentException(
                "The parameters ca, cert and key require TLS; use " + enforcement + ". address=" + uri);
    }

    /**
     * Reads the files. While they are unusable, as in the middle of a renewal, this method returns the last result and
     * logs one warning.
     *
     * @return the same instance for as long as the contents of the files stay the same
     * @throws BackendUnavailableException if the files are unusable and have never been loaded
     */
    public Loaded load() {
        Cached last = cached;
        try {
            List<byte[]> contents = List.of(read(ca), read(cert), read(key));
            if (last == null || !Arrays.deepEquals(last.contents().toArray(), contents.toArray())) {
                last = new Cached(contents, parse(contents.get(0), contents.get(1), contents.get(2)));
                cached = last;
            }
            warned.set(false);
        } catch (BackendUnavailableException e) {
            if (last == null) {
                throw e;
            }
            if (warned.compareAndSet(false, true)) {
                System.getLogger(UnenforcedTls.LOGGER)
                        .log(Level.WARNING, "The client will keep using its previous certificates. " + e.getMessage());
            }
        }
        return last.loaded();
    }

    private byte[] read(@Nullable Path file) {
        if (file == null) {
            return new byte[0];
        }
        try {
            return UserFile.bytes(file);
        } catch (IOException e) {
            throw unusable(fields(file) + " detail=" + e.getMessage(), e);
        }
    }

    private Loaded parse(byte[] caBytes, byte[] certBytes, byte[] keyBytes) {
        try {
            TrustManagerFactory trust =
                    ca == null ? null : TlsContexts.trustManagers(parseFile(ca, () -> Pem.certificates(caBytes)));
            KeyManagerFactory keys = null;
            if (cert != null && key != null) {
                List<X509Certificate> chain = parseFile(cert, () -> Pem.certificates(certBytes));
                keys = TlsContexts.keyManagers(chain, parseFile(key, () -> Pem.key(keyBytes, chain.getFirst())));
            }
            SSLContext context =
                    keys == null && trust == null ? SSLContext.getDefault() : TlsContexts.create(keys, trust);
            return new Loaded(context, Optional.ofNullable(keys), Optional.ofNullable(trust));
        } catch (GeneralSecurityException e) {
            throw unusable(this + " detail=" + e.getMessage(), e);
        }
    }

    private <T> T parseFile(Path file, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw unusable(fields(file) + " detail=" + e.getMessage(), e);
        }
    }

    /** Names a file, and the parameter that refers to it. */
    private String fields(Path file) {
        String parameter = file.equals(ca) ? "ca" : file.equals(cert) ? "cert" : "key";
        return parameter + "=" + file + " file=" + file;
    }

    private static BackendUnavailableException unusable(String fields, Exception cause) {
        return UnusableFileException.error("A TLS file cannot be read. " + fields, cause);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TlsOptions that
                && Objects.equals(ca, that.ca)
                && Objects.equals(cert, that.cert)
                && Objects.equals(key, that.key);
    }

    @Override
    public int hashCode() {
        return Objects.hash(ca, cert, key);
    }

    @Override
    public String toString() {
        return "ca=" + ca + " cert=" + cert + " key=" + key;
    }
}
