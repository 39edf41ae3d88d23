package io.locker.redis.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.tls.TlsContexts;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.HostPort;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Creates the TLS engine for each new connection. {@link RedisConnector} then turns on host name verification. */
public interface SslEngineFactory {

    /** Returns a new engine that knows the server's name, which it needs for SNI and for the verification. */
    SSLEngine create(HostPort server) throws IOException, GeneralSecurityException;

    /**
     * Returns a factory for the files of an address, which it reads for each connection. It does not use the JVM's
     * default context, which a program may have replaced with one that trusts every server.
     */
    static SslEngineFactory of(TlsOptions tls) {
        return server -> {
            TlsOptions.Loaded files = tls.load();
            KeyManagerFactory keys =
                    files.keyManagers().isPresent() ? files.keyManagers().get() : systemKeyManagers();
            return TlsContexts.create(keys, files.trustManagers().orElse(null))
                    .createSSLEngine(server.host(), server.port());
        };
    }

    private static @Nullable KeyManagerFactory systemKeyManagers() {
        String file = System.getProperty("javax.net.ssl.keyStore");
        if (file == null) {
            return null;
        }
        char[] password =
                System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
        try (InputStream input = new FileInputStream(file)) {
            KeyStore store = KeyStore.getInstance(System.getProperty("javax.net.ssl.keyStoreType", "PKCS12"));
            store.load(input, password);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            return keys;
        } catch (IOException | GeneralSecurityException e) {
            throw BackendUnavailableException.lasting(
                    "The key store in javax.net.ssl.keyStore cannot be read. file=" + file + " detail="
                            + e.getMessage(),
                    e);
        }
    }
}
