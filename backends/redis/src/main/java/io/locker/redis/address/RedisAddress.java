package io.locker.redis.address;

import io.locker.internal.credentials.Authority;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.text.BooleanText;
import io.locker.internal.tls.TlsOptions;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code redis:} address.
 *
 * @param nodes the addresses of the servers, or of the Sentinels if a primary is named
 * @param primary the name by which Sentinels know the primary; null without Sentinels
 * @param sentinelLogin the credentials for the Sentinels
 * @param tls the files for TLS; null without TLS
 */
public record RedisAddress(
        List<HostPort> nodes,
        Credentials login,
        @Nullable String primary,
        Credentials sentinelLogin,
        @Nullable TlsOptions tls,
        int database,
        Settings settings) {
    private static final int SERVER_PORT = 6379;
    private static final int SENTINEL_PORT = 26379;
    private static final Set<String> PARAMETERS = Set.of(
            "prefix",
            "keyPrefix",
            "wait",
            "waitTimeout",
            "allowEviction",
            "maxGrantPause",
            "ca",
            "cert",
            "key",
            "sentinelMasterId",
            "sentinelUser",
            "sentinelPassword",
            "sentinelPasswordFile",
            PasswordSource.PARAMETER);

    /**
     * The parameters that do not concern connections.
     *
     * @param keyPrefix the text before the braces in all keys and channels; may be empty
     * @param prefix the text in the braces
     * @param replicas how many replicas must confirm a grant
     * @param confirmWithin how long to wait for them; null if unspecified
     * @param allowEviction whether a server may evict keys
     * @param maxGrantPause how long grants pause at most after a promotion or a restart; null for no limit
     */
    public record Settings(
            String keyPrefix,
            String prefix,
            int replicas,
            @Nullable Duration confirmWithin,
            boolean allowEviction,
            @Nullable Duration maxGrantPause) {}

    /** Reads an address. */
    public static RedisAddress of(BackendUri uri) {
        return of(uri, PasswordSource.of(uri));
    }

    /** Reads an address whose password comes from the given source, unless that is null. */
    public static RedisAddress of(BackendUri given, @Nullable PasswordSource password) {
        BackendUri uri = ForeignParameters.translate(given, PARAMETERS);
        Map<String, String> parameters = uri.parameters();
        boolean sentinels = uri.scheme().endsWith("-sentinel");
        String rest = uri.rest();
        int hash = fragmentStart(rest, sentinels && !parameters.containsKey("sentinelMasterId"));
        Authority authority = Authority.of(
                hash < 0 ? uri : new BackendUri(uri.scheme(), rest.substring(0, hash), parameters),
                "redis://one:6379,two:6379/0");
        return new RedisAddress(
                authority.hosts(sentinels ? SENTINEL_PORT : SERVER_PORT),
                login(authority.credentials().orElse(Credentials.NONE), password),
                primary(uri, hash < 0 ? "" : rest.substring(hash + 1), sentinels),
                sentinelLogin(uri),
                tls(uri, given),
                database(authority.rawPath().replaceFirst("/", ""), uri),
                settings(uri));
    }

    /** A {@code #} before the last {@code @} belongs to a password, unless nothing else could name the primary. */
    private static int fragmentStart(String text, boolean required) {
        int hash = text.indexOf('#', text.lastIndexOf('@') + 1);
        return hash < 0 && required && text.matches("[^#]*#[^:,/]*") ? text.indexOf('#') : hash;
    }

    /** A login without a colon is a password, as with {@code redis-cli}, unless the password comes from elsewhere. */
    private static Credentials login(Credentials given, @Nullable PasswordSource password) {
        if (password != null) {
            return new Credentials(given.user(), null, password);
        }
        return given.password() == null && !given.user().isEmpty() ? new Credentials("", given.user()) : given;
    }

    private static Credentials sentinelLogin(BackendUri uri) {
        Map<String, String> parameters = uri.parameters();
        String file = parameters.get("sentinelPasswordFile");
        return new Credentials(
                parameters.getOrDefault("sentinelUser", ""),
                parameters.get("sentinelPassword"),
                file == null
                        ? null
                        : PasswordSource.of(
                                new BackendUri(uri.scheme(), uri.rest(), Map.of(PasswordSource.PARAMETER, file))));
    }

    private static @Nullable TlsOptions tls(BackendUri uri, BackendUri given) {
        boolean enabled = Set.of("rediss", "rediss-sentinel", "valkeys").contains(uri.scheme());
        String tlsScheme = uri.scheme().replaceFirst("redis|valkey", "$0s");
        TlsOptions tls = TlsOptions.of(uri, enabled, tlsScheme);
        if (tls == null) {
            UnenforcedTls.check(given, given.parameters(), tlsScheme + "://");
        }
        return tls;
    }

    private static @Nullable String primary(BackendUri uri, String fragment, boolean sentinels) {
        String name = uri.parameters().getOrDefault("sentinelMasterId", BackendUri.decode(fragment));
        if (sentinels && name.isEmpty()) {
            throw new IllegalArgumentException("A Sentinel address must name the monitored primary, as in"
                    + " redis-sentinel://one,two,three/0#mymaster. address=" + uri);
        }
        if (!sentinels && !name.isEmpty()) {
            throw new IllegalArgumentException(
                    "Only a Sentinel address may name a primary; use redis-sentinel://. primary=" + name + " address="
                            + uri);
        }
        return sentinels ? name : null;
    }

    private static int database(String text, BackendUri uri) {
        if (!text.matches("[0-9]{0,5}")) {
            throw new IllegalArgumentException(
                    "The path of a Redis address must be a database number. path=" + text + " address=" + uri);
        }
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    private static Settings settings(BackendUri uri) {
        Map<String, String> parameters = uri.parameters();
        String prefix = parameters.getOrDefault("prefix", "locker");
        if (!prefix.matches("[A-Za-z0-9_.:/-]{1,64}")) {
            throw new IllegalArgumentException(
                    "The parameter 'prefix' must have 1 to 64 characters from [A-Za-z0-9_.:/-]. prefix=" + prefix);
        }
        String keyPrefix = parameters.getOrDefault("keyPrefix", "");
        if (!keyPrefix.matches("[A-Za-z0-9_.:/-]{0,64}")) {
            throw new IllegalArgumentException(
                    "The parameter 'keyPrefix' must have at most 64 characters from [A-Za-z0-9_.:/-]. keyPrefix="
                            + keyPrefix);
        }
        Duration within = uri.duration("waitTimeout", TimeUnit.MILLISECONDS, Duration.ZERO, Duration.ofHours(1))
                .orElse(null);
        return new Settings(
                keyPrefix,
                prefix,
                number("wait", parameters.getOrDefault("wait", "0")),
                within == null ? null : Duration.ofMillis(Math.max(1, within.toMillis())),
                yesOrNo("allowEviction", parameters.getOrDefault("allowEviction", "false")),
                uri.duration("maxGrantPause", TimeUnit.SECONDS, Duration.ZERO, Duration.ofDays(365))
                        .orElse(null));
    }

    private static int number(String parameter, String text) {
        if (!text.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException(
                    "The parameter must be a number from 0 to 999999. parameter=" + parameter + " value=" + text);
        }
        return Integer.parseInt(text);
    }

    private static boolean yesOrNo(String parameter, String text) {
        return BooleanText.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "The parameter must be true or false. parameter=" + parameter + " value=" + text));
    }
}
