package io.locker.redis;

import io.locker.internal.credentials.PasswordSource;
import io.locker.redis.address.RedisAddress;
import io.locker.redis.connection.ConnectionOverrides;
import io.locker.redis.health.RedisExaminer;
import io.locker.redis.store.RedisBackend;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import java.util.Set;

/**
 * The provider of backends that keep locks in Redis or Valkey: one server, a primary that Sentinel monitors, or a
 * cluster.
 *
 * <p>{@code redis://user:password@host:6379/0} is one server, {@code rediss://} the same with TLS. Several addresses
 * ({@code redis://one,two,three}) are tried in turn until one leads to the primary, which is also how to specify a
 * cluster. {@code redis-sentinel://one,two,three/0#NAME} asks Sentinels for the primary of that name, and
 * {@code rediss-sentinel://} does so with TLS. {@code valkey:} and {@code valkeys:} are aliases for {@code redis:} and
 * {@code rediss:}.
 *
 * <p>Parameters: {@code prefix}, the prefix of all keys ({@code locker} by default); {@code keyPrefix}, text that
 * precedes the prefix, to match an ACL pattern; {@code passwordFile}, a file with the password; {@code wait}, how many
 * replicas must confirm a grant (0), and {@code waitTimeout}, how long to wait for them, in milliseconds;
 * {@code allowEviction=true}, to use a server that may evict keys; {@code maxGrantPause}, a limit in seconds on the
 * pause of grants after a promotion or a restart, which otherwise lasts for the longest lease in use; {@code ca}, a PEM
 * file of the certificates to trust; {@code cert} and {@code key}, the client's PEM files; {@code sentinelMasterId},
 * {@code sentinelUser}, {@code sentinelPassword} and {@code sentinelPasswordFile}.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class RedisBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public RedisBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("redis", "rediss", "redis-sentinel", "rediss-sentinel", "valkey", "valkeys");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        RedisExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        return connect(request).whenReady();
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        RedisBackend backend = connect(request);
        boolean usable = false;
        try {
            backend.requireUsedBefore(request.uri());
            usable = true;
            return backend;
        } finally {
            if (!usable) {
                backend.close();
            }
        }
    }

    private static RedisBackend connect(OpenRequest request) {
        RedisAddress address = RedisAddress.of(request.uri(), PasswordSource.of(request));
        RedisBackend backend =
                RedisBackend.open(address, ConnectionOverrides.NONE, request.requestTimeout(), request.time());
        // Sentinels and the nodes of a cluster are many, and are set up to know each other.
        if (address.primary() == null && !backend.firstServer().isCluster()) {
            RedisExaminer.primaries(address, request, backend.firstServer()).warnInBackground();
        }
        return backend;
    }
}
