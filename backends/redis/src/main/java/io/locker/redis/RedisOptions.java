package io.locker.redis;

import io.lettuce.core.RedisCredentialsProvider;
import io.lettuce.core.SslOptions;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.connection.ConnectionOverrides;
import io.locker.redis.connection.LettuceLoginProvider;
import io.locker.redis.connection.LettuceSslEngineFactory;
import io.locker.redis.connection.LoginProvider;
import io.locker.redis.connection.SslEngineFactory;
import io.locker.redis.store.RedisBackend;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.start.Startup;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The options for opening a Redis backend with settings that an address cannot express. Instances are immutable.
 *
 * <p>Lettuce must be on the class path only for the methods that take its types.
 */
public final class RedisOptions {
    private static final RedisOptions DEFAULTS = new RedisOptions(null, null, null);

    private final @Nullable SslEngineFactory tls;
    private final @Nullable LoginProvider credentials;
    private final @Nullable LoginProvider sentinelCredentials;

    private RedisOptions(
            @Nullable SslEngineFactory tls,
            @Nullable LoginProvider credentials,
            @Nullable LoginProvider sentinelCredentials) {
        this.tls = tls;
        this.credentials = credentials;
        this.sentinelCredentials = sentinelCredentials;
    }

    /**
     * Returns the default options, which take all settings from the address.
     *
     * @return the default options
     */
    public static RedisOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Replaces the parameters {@code ca}, {@code cert} and {@code key}. The scheme decides whether TLS is used.
     *
     * @param settings the settings to use
     * @return a modified copy
     */
    public RedisOptions withSslOptions(SslOptions settings) {
        Objects.requireNonNull(settings, "settings");
        return new RedisOptions(new LettuceSslEngineFactory(settings), credentials, sentinelCredentials);
    }

    /**
     * Does the same as {@link #withSslOptions}, with the JDK's types. The server's host name is always verified.
     *
     * @param context the certificates to trust and to present
     * @param parameters the protocols, cipher suites and other settings, which the caller must not change afterwards;
     *     those that are not set keep the context's defaults
     * @return a modified copy
     */
    public RedisOptions withSslContext(SSLContext context, SSLParameters parameters) {
        Objects.requireNonNull(context, "context");
        Objects.requireNonNull(parameters, "parameters");
        SslEngineFactory engines = server -> {
            SSLEngine engine = context.createSSLEngine(server.host(), server.port());
            engine.setSSLParameters(parameters);
            return engine;
        };
        return new RedisOptions(engines, credentials, sentinelCredentials);
    }

    /**
     * Replaces the credentials for the servers. The provider is called for each new connection.
     *
     * @param provider the provider to use
     * @return a modified copy
     */
    @SuppressWarnings("deprecation") // the successor of this type is missing in older versions of Lettuce
    public RedisOptions withCredentials(RedisCredentialsProvider provider) {
        Objects.requireNonNull(provider, "provider");
        return new RedisOptions(tls, new LettuceLoginProvider(provider, TimeSource.system()), sentinelCredentials);
    }

    /**
     * Replaces the credentials for the Sentinels. The provider is called for each new connection.
     *
     * @param provider the provider to use
     * @return a modified copy
     */
    @SuppressWarnings("deprecation") // the successor of this type is missing in older versions of Lettuce
    public RedisOptions withSentinelCredentials(RedisCredentialsProvider provider) {
        Objects.requireNonNull(provider, "provider");
        return new RedisOptions(tls, credentials, new LettuceLoginProvider(provider, TimeSource.system()));
    }

    /**
     * Connects to Redis. Before that, it waits for each credentials provider for up to a minute, or the request timeout
     * if that is longer.
     *
     * @param address the address of the backend, such as {@code redis://host:6379}
     * @param requestTimeout the maximum time for connecting and for each later request
     * @return a backend for {@code Locker.using}
     * @throws IllegalArgumentException if the address is invalid
     * @throws io.locker.api.BackendUnavailableException if Redis cannot be reached or refuses the client
     */
    public StoreBackend open(String address, Duration requestTimeout) {
        BackendUri uri = BackendUri.parse(address);
        if (!new RedisBackendProvider().schemes().contains(uri.scheme())) {
            throw new IllegalArgumentException("The address must have a Redis scheme, such as redis:. address=" + uri);
        }
        RedisAddress location = RedisAddress.of(uri);
        if (sentinelCredentials != null && location.primary() != null) {
            sentinelCredentials.prefetch(requestTimeout);
        }
        if (credentials != null) {
            credentials.prefetch(requestTimeout);
        }
        return Startup.open(
                        requestTimeout,
                        () -> RedisBackend.open(location, overrides(), requestTimeout, TimeSource.system()))
                .whenReady();
    }

    ConnectionOverrides overrides() {
        return new ConnectionOverrides(tls, credentials, sentinelCredentials);
    }
}
