package io.locker.redis.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.credentials.Credentials;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Gets credentials from one of Lettuce's providers. Loaded only if a program passes such a provider.
 *
 * <p>The provider may block, so it is called on a thread of its own. Callers share a call that has not returned, so a
 * provider that hangs takes only one thread.
 */
public final class LettuceLoginProvider implements LoginProvider {
    private final RedisCredentialsProvider provider;
    private final ReentrantLock mutex = new ReentrantLock();

    @GuardedBy("mutex")
    private @Nullable CompletableFuture<Subscription> call;

    /** A call that has returned, although its credentials may come later. */
    private record Subscription(CompletableFuture<RedisCredentials> credentials) {}

    public LettuceLoginProvider(RedisCredentialsProvider provider) {
        this.provider = provider;
    }

    @Override
    public CompletableFuture<Credentials> resolve() {
        mutex.lock();
        try {
            if (call == null || call.isDone()) {
                call = CompletableFuture.supplyAsync(
                        () -> new Subscription(provider.resolveCredentials().toFuture()),
                        task -> DaemonThreads.start("locker-redis-login", task));
            }
            return call.thenCompose(Subscription::credentials).thenApply(LettuceLoginProvider::convert);
        } finally {
            mutex.unlock();
        }
    }

    private static Credentials convert(RedisCredentials given) {
        Objects.requireNonNull(given, "The provider returned no credentials.");
        return new Credentials(
                given.hasUsername() ? given.getUsername() : "",
                given.hasPassword() ? new String(given.getPassword()) : "");
    }
}
