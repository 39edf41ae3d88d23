package io.locker.kubernetes;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.text.UnusableFileException;
import io.locker.versioned.StoreFiles;
import io.locker.versioned.StoreTls;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads the credentials again and again, so that renewed ones take effect in a running client. Certificates and keys
 * are PEM files in Base64, as in a kubeconfig; an empty string stands for none. This class is thread-safe.
 */
final class LoginSource implements AutoCloseable {
    private final Supplier<String> authority;
    private final Supplier<Identity> identity;
    private final CredentialPlugin plugin;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile @Nullable Login last;

    /** What identifies the client. A token file takes precedence over a token, and a plugin supplies all the rest. */
    record Identity(
            String certificate,
            String key,
            String token,
            @Nullable Path tokenFile,
            PluginRun.@Nullable Command plugin) {
        Identity(String certificate, String key, String token, @Nullable Path tokenFile) {
            this(certificate, key, token, tokenFile, null);
        }

        @Override
        public String toString() {
            return "tokenFile=" + tokenFile;
        }
    }

    /** One reading of the credentials, to which its connections belong. It equals no other reading. */
    static final class Login {
        private final String authority;
        private final Identity identity;
        private final SSLContext tls;
        private final String firstToken;
        private final PluginRun.@Nullable Command plugin;

        private Login(
                String authority,
                Identity identity,
                SSLContext tls,
                String firstToken,
                PluginRun.@Nullable Command plugin) {
            this.authority = authority;
            this.identity = identity;
            this.tls = tls;
            this.firstToken = firstToken;
            this.plugin = plugin;
        }

        Identity identity() {
            return identity;
        }

        boolean isFromPlugin() {
            return plugin != null;
        }

        SSLContext tls() {
            return tls;
        }

        /** Returns the token for one request, or an empty string. The kubelet may replace the file at any time. */
        String token() {
            try {
                return identity.tokenFile() == null ? firstToken : word(identity.tokenFile());
            } catch (BackendUnavailableException beingReplaced) {
                return firstToken;
            }
        }

        /** Returns all that identifies the client in a request with the given token. */
        String secret(String token) {
            return token + " " + identity.certificate();
        }
    }

    LoginSource(Supplier<String> authority, Supplier<Identity> identity, CredentialPlugin plugin) {
        this.authority = authority;
        this.identity = identity;
        this.plugin = plugin;
    }

    /** Returns false if a plugin has renewed the credentials of a login. Reads no file. */
    boolean isCurrent(Login login) {
        return login.plugin == null || plugin.identity(login.plugin).equals(login.identity);
    }

    Login readAfterRefusal(Login refused) {
        if (refused.plugin != null) {
            plugin.replace(refused.identity);
        }
        return read();
    }

    void accepted(Instant serverTime) {
        plugin.accepted(serverTime);
    }

    /** Returns the failure of a call whose time has run out while it waited for credentials. */
    BackendUnavailableException describeDelay() {
        return plugin.describeDelay()
                .orElseGet(() -> new BackendUnavailableException("The credentials were not supplied in time.", null));
    }

    @Override
    public void close() {
        plugin.close();
    }

    /** While the files are unusable, as in the middle of a renewal, returns the last result and logs one warning. */
    Login read() {
        Login old = last;
        try {
            Login login = load(old);
            last = login;
            warned.set(false);
            return login;
        } catch (BackendUnavailableException e) {
            if (old == null) {
                close();
                throw e;
            }
            if (warned.compareAndSet(false, true)) {
                System.getLogger(LoginSource.class.getName())
                        .log(Level.WARNING, "The client will keep using its previous credentials. " + e.getMessage());
            }
            return new Login(old.authority, old.identity, old.tls, old.firstToken, null);
        }
    }

    private Login load(@Nullable Login previous) {
        Identity stated = identity.get();
        String trusted = authority.get();
        Identity client = stated.plugin() == null ? stated : plugin.identity(stated.plugin());
        String token = client.tokenFile() != null
                ? word(client.tokenFile())
                : client.token().isEmpty() ? "" : word(client.token(), "setting=token");
        if (previous != null
                && previous.authority.equals(trusted)
                && previous.identity().certificate().equals(client.certificate())) {
            return new Login(trusted, client, previous.tls(), token, stated.plugin());
        }
        return new Login(trusted, client, context(trusted, client), token, stated.plugin());
    }

    private static SSLContext context(String authority, Identity client) {
        String part = "authority";
        try {
            if (!authority.isEmpty()) {
                certificates(authority);
            }
            if (client.certificate().isEmpty()) {
                return StoreTls.contextOf(decode(authority), new byte[0], new byte[0]);
            }
            part = "client-certificate";
            certificates(client.certificate());
            part = "client-key";
            return StoreTls.contextOf(decode(authority), decode(client.certificate()), decode(client.key()));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw UnusableFileException.error(
                    "A certificate or key is unusable. part=" + part + " detail=" + e.getMessage(), e);
        }
    }

    static List<X509Certificate> certificates(String base64) {
        return StoreTls.certificatesOf(decode(base64));
    }

    /** Also accepts a PEM text that was pasted where its Base64 belongs. */
    private static byte[] decode(String text) {
        return text.contains("-----BEGIN")
                ? text.getBytes(StandardCharsets.US_ASCII)
                : Base64.getMimeDecoder().decode(text);
    }

    static String base64(Path file) {
        try {
            byte[] bytes = StoreFiles.bytes(file);
            if (bytes.length == 0) {
                throw new IOException("The file is empty.");
            }
            return Base64.getEncoder().encodeToString(bytes);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Reads a file that holds one token or name. */
    static String word(Path file) {
        try {
            return word(StoreFiles.text(file), "file=" + file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static String word(String text, String origin) {
        String word = text.strip();
        if (word.isEmpty() || word.chars().anyMatch(each -> each <= ' ' || each > '~')) {
            throw UnusableFileException.error(
                    "A token or namespace must be one word of ASCII characters. " + origin, null);
        }
        return word;
    }

    private static BackendUnavailableException unreadable(Path file, IOException e) {
        return UnusableFileException.error(
                "A credentials file cannot be read. file=" + file + " detail=" + e.getMessage(), e);
    }
}
