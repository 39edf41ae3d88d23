package io.locker.redis.connection;

import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.CredentialFetcher;
import io.locker.internal.credentials.Credentials;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/**
 * Gets credentials from one of Lettuce's providers. Loaded only if a program passes such a provider.
 *
 * <p>The provider may block, so it is called on a thread of its own. Callers share a call that has not returned, so a
 * provider that hangs takes only one thread.
 */
@SuppressWarnings("deprecation") // the successor of this type is missing in older versions of Lettuce
public final class LettuceLoginProvider implements LoginProvider {
    private final CredentialFetcher<Credentials> fetcher;

    public LettuceLoginProvider(RedisCredentialsProvider provider, TimeSource time) {
        fetcher = new CredentialFetcher<>(
                () -> ask(provider),
                "The credentials provider did not respond in time.",
                CredentialFetcher.IfHung.KEEP,
                time);
    }

    @Override
    public void prefetch(Duration requestTimeout) {
        fetcher.prefetch(requestTimeout);
    }

    @Override
    public Credentials get(long deadline) {
        return fetcher.get(deadline);
    }

    private static Credentials ask(RedisCredentialsProvider provider) {
        try {
            return convert(provider.resolveCredentials().toFuture().get());
        } catch (InterruptedException overdue) {
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException("The credentials provider did not respond in time.", null);
        } catch (ExecutionException | RuntimeException | LinkageError e) {
            RedisErrors.rethrowBug(e);
            Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
            throw new BackendUnavailableException("The credentials provider failed. detail=" + cause, cause);
        }
    }

    private static Credentials convert(RedisCredentials given) {
        Objects.requireNonNull(given, "The provider returned no credentials.");
        return new Credentials(
                given.hasUsername() ? given.getUsername() : "",
                given.hasPassword() ? new String(given.getPassword()) : "");
    }
}
