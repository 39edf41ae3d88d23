package io.locker.redis.connection;

import org.jspecify.annotations.Nullable;

/** The TLS settings and credentials that a program supplies in place of the address's; null where it supplies none. */
public record ConnectionOverrides(
        @Nullable SslEngineFactory tls,
        @Nullable LoginProvider credentials,
        @Nullable LoginProvider sentinelCredentials) {
    public static final ConnectionOverrides NONE = new ConnectionOverrides(null, null, null);
}
