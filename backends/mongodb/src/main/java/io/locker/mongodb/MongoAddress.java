package io.locker.mongodb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCompressor;
import com.mongodb.MongoNamespace;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import io.locker.versioned.StoreAddress;
import io.locker.versioned.StorePassword;
import io.locker.versioned.StoreTls;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code mongodb:} or {@code mongodb+srv:} address. Parsing sends no DNS query. The URI has the usual spelling
 * of each parameter, and {@code tls} is null without TLS.
 */
record MongoAddress(
        BackendUri uri,
        MongoNamespace namespace,
        StoreAddress authority,
        @Nullable StoreTls tls) {
    /** The default name of both the database and the collection. */
    static final String DEFAULT_NAME = "locker";

    private static final int PORT = 27_017;
    private static final String EXAMPLE = "mongodb://one:27017,two:27017/database";

    /** A class of each library that the driver needs for a compressor, but does not bring. */
    private static final Map<String, String> COMPRESSORS =
            Map.of("snappy", "org/xerial/snappy/Snappy.class", "zstd", "com/github/luben/zstd/Zstd.class");

    static MongoAddress of(OpenRequest request) {
        BackendUri uri = MongoParameters.normalize(request.uri());
        OpenRequest normal = new OpenRequest(uri, request.requestTimeout(), request.time(), request.password());
        StoreAddress authority = StoreAddress.of(normal, EXAMPLE);
        // Some mechanisms, such as X.509, take a user without a password.
        if (StorePassword.of(normal).isPresent() || !uri.parameters().containsKey("authMechanism")) {
            authority.requireUserAndPasswordOrNeither();
        }
        if (authority.rawHosts().matches("(?i).*\\.docdb(-elastic)?\\.amazonaws\\.com\\b.*")) {
            throw new IllegalArgumentException(
                    "Amazon DocumentDB is not supported, because it lacks linearizable reads; use dynamodb:. address="
                            + uri);
        }
        // The paths admin and $external name only the database of the user.
        MongoNamespace namespace = namespace(
                authority.path().matches("(admin|\\$external)?") ? DEFAULT_NAME : authority.path(),
                uri.parameters().getOrDefault("collection", DEFAULT_NAME));
        MongoAddress address = new MongoAddress(uri, namespace, authority, usesTls(uri) ? StoreTls.of(normal) : null);
        address.validate();
        if (address.tls == null) {
            UnenforcedTls.check(uri, uri.parameters(), "tls=true");
        }
        return address;
    }

    private static boolean usesTls(BackendUri uri) {
        boolean hasFiles = StoreTls.PARAMETERS.stream().anyMatch(uri.parameters()::containsKey);
        String setting = uri.parameters().getOrDefault("tls", uri.parameters().get("ssl"));
        if (setting == null) {
            return hasFiles || isSrv(uri);
        }
        // The driver takes any other value for false, and would send the login as plain text.
        if (!setting.matches(hasFiles ? "(?i)true" : "(?i)true|false")) {
            throw new IllegalArgumentException(
                    "The parameter tls must be true or false, and true with ca, cert or key. address=" + uri);
        }
        return Boolean.parseBoolean(setting);
    }

    private static boolean isSrv(BackendUri uri) {
        return uri.scheme().equals("mongodb+srv");
    }

    /** Returns whether the driver uses the only host without discovering the other members. */
    boolean isDirect() {
        String setting = uri.parameters().get("directConnection");
        return setting != null
                ? setting.matches("(?i)true|yes|1")
                : !isSrv(uri)
                        && !uri.parameters().containsKey("replicaSet")
                        && authority.hosts(PORT).size() == 1;
    }

    /** Returns the address of one member, with the same TLS and proxy but without a login. */
    MongoAddress ofMember(String member, OpenRequest request) {
        Map<String, String> parameters = new HashMap<>(uri.parameters());
        parameters.keySet().removeIf(name -> !name.matches("(tls|ssl|proxy).*"));
        BackendUri direct = new BackendUri("mongodb", "//" + member, parameters);
        OpenRequest anonymous = new OpenRequest(direct, request.requestTimeout(), request.time());
        return new MongoAddress(direct, namespace, StoreAddress.of(anonymous, EXAMPLE), tls);
    }

    /** Validates the names of a database and a collection. */
    static MongoNamespace namespace(String database, String collection) {
        // MongoDB does not replicate local, and reserves the other two.
        if (!database.matches("(?!(local|admin|config)$)[^/\\\\. \"$\\p{Cntrl}]{1,63}")) {
            throw new IllegalArgumentException("The database must have a valid name other than admin, config and local;"
                    + " the parameter authSource names the database of the user. database=" + database);
        }
        if (!collection.matches("(?!system\\.)[A-Za-z0-9_][A-Za-z0-9_.-]{0,119}")) {
            throw new IllegalArgumentException("The collection's name must have 1 to 120 characters from"
                    + " [A-Za-z0-9_.-], and must not begin with system., a dot or a hyphen. collection=" + collection);
        }
        return new MongoNamespace(database, collection);
    }

    private void validate() {
        String text = connectionString(authority.password().isEmpty() ? null : "hidden");
        try {
            MongoClientSettings.builder()
                    .applyConnectionString(new ConnectionString(text, (name, type) -> List.of()))
                    .build();
        } catch (IllegalArgumentException | UnsupportedOperationException e) {
            // The driver's message can quote these properties, which may include a token.
            String detail = uri.parameters().containsKey("authMechanismProperties") ? "" : " detail=" + e.getMessage();
            throw new IllegalArgumentException("MongoDB's driver rejects the address. address=" + uri + detail);
        }
    }

    /** Returns the settings of a new client. For {@code mongodb+srv:}, this blocks for a DNS query. */
    MongoClientSettings settings(@Nullable String password, @Nullable SSLContext context, Duration timeout) {
        ConnectionString address = new ConnectionString(connectionString(password));
        long millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        return MongoClientSettings.builder()
                .applyConnectionString(address)
                .applicationName(Objects.requireNonNullElse(address.getApplicationName(), DEFAULT_NAME))
                .compressorList(address.getCompressorList().stream()
                        .filter(MongoAddress::isInstalled)
                        .toList())
                .timeout(millis, MILLISECONDS)
                // A timeout during the driver's own pause after an overload would leave the outcome unknown.
                .retryWrites(false)
                .applyToSocketSettings(socket -> socket.connectTimeout(millis, MILLISECONDS))
                .applyToConnectionPoolSettings(pool -> pool.maxSize(MongoConnection.THREADS + MongoChangeFeed.STREAMS)
                        .maxConnectionIdleTime(1, MINUTES))
                .applyToSslSettings(ssl -> {
                    if (context != null) {
                        ssl.enabled(true).context(context);
                    }
                })
                .build();
    }

    private static boolean isInstalled(MongoCompressor compressor) {
        String library = COMPRESSORS.get(compressor.getName());
        return library == null || MongoCompressor.class.getClassLoader().getResource(library) != null;
    }

    private String connectionString(@Nullable String password) {
        String hosts = authority.hosts(PORT).stream().map(HostPort::toString).collect(Collectors.joining(","));
        String user = encode(authority.user()) + (password == null ? "" : ":" + encode(password));
        String query = uri.parameters().entrySet().stream()
                .filter(parameter -> MongoParameters.isForDriver(parameter.getKey()))
                .map(parameter -> parameter.getKey() + "=" + encode(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return uri.scheme() + "://" + (user.isEmpty() ? "" : user + "@") + (isSrv(uri) ? authority.rawHosts() : hosts)
                + "/" + encode(authority.path()) + (query.isEmpty() ? "" : "?" + query);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return uri.toString();
    }
}
