package io.locker.redis;

import io.lettuce.core.RedisCredentialsProvider;
import io.lettuce.core.SslOptions;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The options for opening a Redis backend with settings that an address cannot express. Instances are immutable. */
public final class RedisOptions {
    private static final RedisOptions DEFAULTS = new RedisOptions(null, null, null);

    private final @Nullable SslOptions ssl;
    private final @Nullable RedisCredentialsProvider credentials;
    private final @Nullable RedisCredentialsProvider sentinelCredentials;

    private RedisOptions(
            @Nullable SslOptions ssl,
            @Nullable RedisCredentialsProvider credentials,
            @Nullable RedisCredentialsProvider sentinelCredentials) {
        this.ssl = ssl;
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
        return new RedisOptions(settings, credentials, sentinelCredentials);
    }

    /**
     * Replaces the credentials for the servers. The provider is called for each new connection.
     *
     * @param provider the provider to use
     * @return a modified copy
     */
    public RedisOptions withCredentials(RedisCredentialsProvider provider) {
        Objects.requireNonNull(provider, "provider");
        return new RedisOptions(ssl, provider, sentinelCredentials);
    }

    /**
     * Replaces the credentials for the Sentinels. The provider is called for each new connection.
     *
     * @param provider the provider to use
     * @return a modified copy
     */
    public RedisOptions withSentinelCredentials(RedisCredentialsProvider provider) {
        Objects.requireNonNull(provider, "provider");
        return new RedisOptions(ssl, credentials, provider);
    }

    /**
     * Connects to Redis.
     *
     * @param address an address as described in {@link RedisBackendProvider}
     * @param requestTimeout the maximum time for this call and for each later request
     * @return a backend for {@code Locker.using}
     * @throws IllegalArgumentException if the address is invalid
     * @throws io.locker.api.BackendUnavailableException if Redis cannot be reached or refuses the client
     */
    public StoreBackend open(String address, Duration requestTimeout) {
        BackendUri uri = BackendUri.parse(address);
        if (!new RedisBackendProvider().schemes().contains(uri.scheme())) {
            throw new IllegalArgumentException("The address must have a Redis scheme, such as redis:. address=" + uri);
        }
        return RedisBackend.open(RedisAddress.of(uri), this, requestTimeout, TimeSource.system());
    }

    @Nullable
    SslOptions ssl() {
        return ssl;
    }

    @Nullable
    RedisCredentialsProvider credentials(boolean forSentinel) {
        return forSentinel ? sentinelCredentials : credentials;
    }
}
