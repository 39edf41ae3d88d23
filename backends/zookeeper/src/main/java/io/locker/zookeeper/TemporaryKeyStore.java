package io.locker.zookeeper;

import io.locker.internal.tls.TlsContexts;
import io.locker.internal.tls.TlsOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Passes {@code ca}, {@code cert} and {@code key} to ZooKeeper's client, which reads only files in its own formats. The
 * files' password exists only in memory, so a file that a crash leaves behind does not reveal the key.
 */
final class TemporaryKeyStore {
    private final Queue<Path> files = new ConcurrentLinkedQueue<>();

    /** Writes the current certificate and key, and points the configuration at them. */
    void write(TlsOptions identity, ZKClientConfig config) throws IOException {
        X509KeyManager keys =
                (X509KeyManager) identity.load().keyManagers().orElseThrow().getKeyManagers()[0];
        String alias = TlsContexts.KEY_ALIAS;
        write(
                "zookeeper.ssl.keyStore",
                config,
                (store, password) ->
                        store.setKeyEntry(alias, keys.getPrivateKey(alias), password, keys.getCertificateChain(alias)));
    }

    /** Writes the current certificates to trust, and points the configuration at them. */
    void writeTrusted(TlsOptions authorities, ZKClientConfig config) throws IOException {
        X509TrustManager trust = (X509TrustManager)
                authorities.load().trustManagers().orElseThrow().getTrustManagers()[0];
        write("zookeeper.ssl.trustStore", config, (store, password) -> {
            for (X509Certificate authority : trust.getAcceptedIssuers()) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
        });
    }

    private void write(String setting, ZKClientConfig config, Entries entries) throws IOException {
        String password = UUID.randomUUID().toString();
        Path created = Files.createTempFile("locker-zookeeper-", ".p12");
        files.add(created);
        try (OutputStream out = Files.newOutputStream(created)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            entries.addTo(store, password.toCharArray());
            store.store(out, password.toCharArray());
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        config.setProperty(setting + ".location", created.toString());
        config.setProperty(setting + ".type", "PKCS12");
        config.setProperty(setting + ".password", password);
    }

    /** Deletes the files that were written. */
    void delete() {
        for (Path written : files) {
            written.toFile().delete();
        }
    }

    private interface Entries {
        void addTo(KeyStore store, char[] password) throws GeneralSecurityException;
    }
}
