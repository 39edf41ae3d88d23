package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.text.UnusableFileException;
import io.locker.internal.text.UserFile;
import io.locker.internal.tls.TlsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/** Configures ZooKeeper's own client for an address. */
final class ZooKeeperClientFactory {
    /** The names of all locks come in one response. */
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private ZooKeeperClientFactory() {}

    /** Returns a client that connects in the background. */
    static ZooKeeper create(
            ZooKeeperAddress address,
            @Nullable String password,
            HostProvider servers,
            TemporaryKeyStore keyStore,
            Watcher stateWatcher) {
        Credentials login = address.login().digest();
        String digest = login == null ? null : login.user() + ":" + password;
        try {
            ZooKeeper client = new ZooKeeper(
                    address.connectString(),
                    address.sessionTimeoutMillis(),
                    stateWatcher,
                    false,
                    servers,
                    config(address, keyStore));
            if (digest != null) {
                client.addAuthInfo("digest", digest.getBytes(UTF_8));
            }
            if (login != null && login.source() != null && login.source().hadByteOrderMark()) {
                // Stored znodes may belong to the identity whose password includes the mark.
                client.addAuthInfo(
                        "digest", (login.user() + ":" + UserFile.BYTE_ORDER_MARK + password).getBytes(UTF_8));
            }
            return client;
        } catch (IOException e) {
            keyStore.delete();
            throw new BackendUnavailableException(
                    "The ZooKeeper client failed to start. address=" + address + " detail=" + e.getMessage(), e);
        } catch (BackendUnavailableException unusableFile) {
            keyStore.delete();
            throw unusableFile;
        }
    }

    private static ZKClientConfig config(ZooKeeperAddress address, TemporaryKeyStore keyStore) throws IOException {
        ZKClientConfig config = address.tls() == null ? new QuickClientConfig() : new ZKClientConfig();
        config.setProperty("jute.maxbuffer", Integer.toString(MAX_RESPONSE_BYTES));
        String section = address.login().saslSection();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, Boolean.toString(section != null));
        if (section != null) {
            config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
        }
        ZooKeeperAddress.Tls tls = address.tls();
        if (tls != null) {
            config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
            config.setProperty(
                    ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
            config.setProperty("zookeeper.ssl.hostnameVerification", "true");
            setPemFile(config, "zookeeper.ssl.trustStore", tls.ca());
            if (tls.ca() != null && !isPlainFile(tls.ca())) {
                keyStore.writeTrusted(new TlsOptions(tls.ca(), null, null), config);
            }
            setPemFile(config, "zookeeper.ssl.keyStore", tls.keyStore());
            if (tls.identity() != null) {
                keyStore.write(tls.identity(), config);
            }
        }
        return config;
    }

    /** ZooKeeper can read such a file itself, so the client needs no writable temporary directory. */
    private static boolean isPlainFile(Path file) throws IOException {
        return Files.isRegularFile(file) && !UserFile.hasByteOrderMark(UserFile.bytes(file));
    }

    private static void setPemFile(ZKClientConfig config, String store, @Nullable Path file) {
        if (file == null) {
            return;
        }
        try {
            UserFile.check(file);
        } catch (IOException e) {
            throw UnusableFileException.error(
                    "A TLS file cannot be read. file=" + file + " detail=" + e.getMessage(), e);
        }
        if (!Files.isReadable(file)) {
            throw UnusableFileException.error("A TLS file cannot be read. file=" + file, null);
        }
        config.setProperty(store + ".location", file.toString());
        config.setProperty(store + ".type", "PEM");
    }
}
