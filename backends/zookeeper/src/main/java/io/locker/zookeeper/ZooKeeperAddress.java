package io.locker.zookeeper;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code zookeeper:} address.
 *
 * @param root the znode below which everything is kept
 * @param tls the files for TLS; null without TLS
 * @param sessionTimeoutMillis the session timeout to ask ZooKeeper for
 */
record ZooKeeperAddress(
        List<HostPort> servers,
        String root,
        Login login,
        @Nullable Tls tls,
        int sessionTimeoutMillis) {
    private static final int PORT = 2181;
    private static final String EXAMPLE = "zookeeper://one:2181,two:2181/locker";
    private static final Pattern ROOT = Pattern.compile("(/[A-Za-z0-9_-][A-Za-z0-9_.-]{0,63}){1,8}");

    /**
     * How the client authenticates.
     *
     * @param digest the credentials for the {@code digest} scheme; null for none
     * @param saslSection the section of the JAAS configuration; null without SASL
     * @param creatorOnly whether only this identity may use the znodes that it creates
     */
    record Login(@Nullable Credentials digest, @Nullable String saslSection, boolean creatorOnly) {
        @Override
        public String toString() {
            return "(hidden)";
        }
    }

    /**
     * PEM files for TLS.
     *
     * @param ca the certificates to trust; null for those that Java trusts
     * @param keyStore the client's key and certificate; null for none
     * @param identity the same in two files, {@code cert} and {@code key}; null for none
     */
    record Tls(
            @Nullable Path ca,
            @Nullable Path keyStore,
            @Nullable TlsOptions identity) {}

    /** Reads an address whose password comes from the given source, unless that is null. */
    static ZooKeeperAddress of(BackendUri uri, @Nullable PasswordSource password) {
        uri.allowOnly(
                Set.of("sasl", "acl", "sessionTimeout", "ca", "cert", "key", "keyStore", PasswordSource.PARAMETER));
        Authority authority = Authority.of(uri, EXAMPLE);
        Duration timeout = uri.duration(
                        "sessionTimeout", TimeUnit.MILLISECONDS, Duration.ofSeconds(1), Duration.ofHours(3))
                .orElse(Duration.ofSeconds(10));
        Credentials digest = authority.userAndPassword(password).orElse(null);
        return new ZooKeeperAddress(
                authority.hosts(PORT), rootOrDefault(authority.rawPath()), login(digest, uri), tls(uri), (int)
                        timeout.toMillis());
    }

    private static String rootOrDefault(String path) {
        return path.isEmpty() || path.equals("/") ? "/locker" : checkRoot(path.replaceFirst("/$", ""));
    }

    static String checkRoot(String root) {
        if (!ROOT.matcher(root).matches() || (root + "/").startsWith("/zookeeper/")) {
            throw new IllegalArgumentException(
                    "The root must be a path outside /zookeeper, such as /apps/locker, with at most 8 segments; each"
                            + " segment must have 1 to 64 characters from [A-Za-z0-9_.-] and must not start with a"
                            + " dot. root="
                            + root);
        }
        return root;
    }

    private static Login login(@Nullable Credentials digest, BackendUri uri) {
        String sasl = uri.parameters().get("sasl");
        String acl = uri.parameters().getOrDefault("acl", digest == null && sasl == null ? "open" : "creator");
        if (!acl.equals("open") && !acl.equals("creator")) {
            throw new IllegalArgumentException("The parameter 'acl' must be creator or open. acl=" + acl);
        }
        return new Login(digest, sasl, acl.equals("creator"));
    }

    private static @Nullable Tls tls(BackendUri uri) {
        TlsOptions options = TlsOptions.of(uri, uri.scheme().equals("zookeepers"), "zookeepers");
        Path keyStore = uri.file("keyStore").orElse(null);
        boolean hasCert = uri.file("cert").isPresent();
        if (keyStore != null && options == null) {
            throw new IllegalArgumentException(
                    "The parameter 'keyStore' requires TLS; use zookeepers://. address=" + uri);
        }
        if (keyStore != null && hasCert) {
            throw new IllegalArgumentException("The address must not have both keyStore and cert. address=" + uri);
        }
        return options == null ? null : new Tls(uri.file("ca").orElse(null), keyStore, hasCert ? options : null);
    }

    String connectString() {
        return servers.stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return connectString() + root;
    }
}
