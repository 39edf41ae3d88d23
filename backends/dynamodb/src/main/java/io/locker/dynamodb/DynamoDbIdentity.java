package io.locker.dynamodb;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.dynamodb.request.DynamoDbErrors;
import io.locker.dynamodb.request.RequestCredentials;
import io.locker.internal.credentials.CredentialFetcher;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The current credentials of one source. The SDK's provider decides when to renew them, and then blocks, so it is asked
 * through a fetcher. This class is thread-safe.
 */
final class DynamoDbIdentity implements RequestCredentials, AutoCloseable {
    /** The providers renew credentials many seconds before their expiry, so a busy client need not ask each time. */
    private static final long ASK_EVERY = Duration.ofSeconds(1).toNanos();

    private record Answer(AwsCredentials credentials, long at) {}

    private final CredentialSource source;
    private final TimeSource time;
    private final Duration requestTimeout;
    private final CredentialFetcher<AwsCredentials> fetcher;
    private final AtomicReference<@Nullable AwsCredentialsProvider> idle = new AtomicReference<>();
    private volatile @Nullable Answer last;
    private volatile boolean hasWorked;
    private volatile boolean isAnswered;
    private volatile boolean isClosed;

    DynamoDbIdentity(CredentialSource source, OpenRequest request) {
        this.source = source;
        time = request.time();
        requestTimeout = request.requestTimeout();
        fetcher = new CredentialFetcher<>(
                () -> idle.get() == null ? AwsProfiles.withUnmarkedFiles(this::fetch) : fetch(),
                "The source of the AWS credentials did not respond in time. source=" + source.name(),
                CredentialFetcher.IfHung.REPLACE,
                time);
    }

    /** Waits for the first credentials, within the limit of a fetch. */
    void prefetch() {
        fetcher.prefetch(requestTimeout);
    }

    @Override
    public Optional<AwsCredentials> await(Duration timeout) {
        Answer known = last;
        if (known == null) {
            return remember(fetcher.get(time.nanos() + timeout.toNanos()));
        }
        if (time.nanos() - known.at >= ASK_EVERY) {
            try {
                return remember(fetcher.renew(requestTimeout));
            } catch (BackendUnavailableException e) {
                // The known credentials serve during an outage of their source, until DynamoDB refuses them.
                if (!e.mayPass()) {
                    throw e;
                }
            }
        }
        return Optional.of(known.credentials);
    }

    private Optional<AwsCredentials> remember(AwsCredentials credentials) {
        last = new Answer(credentials, time.nanos());
        return Optional.of(credentials);
    }

    /** A fetch takes the provider, so that one which hangs, or has read a half-written file, is not used again. */
    private AwsCredentials fetch() {
        AwsCredentialsProvider provider = idle.getAndSet(null);
        try {
            provider = provider == null ? source.factory().get() : provider;
            AwsCredentials credentials = provider.resolveCredentials();
            hasWorked = true;
            provider = idle.getAndSet(provider);
            return credentials;
        } catch (LockException e) {
            throw e;
        } catch (RuntimeException e) {
            throw DynamoDbErrors.noCredentials(e, source.name(), source.isService() || hasWorked);
        } catch (NoClassDefFoundError e) {
            throw BackendUnavailableException.lasting(
                    "The source of the AWS credentials needs another artifact of the SDK, such as sts for a role."
                            + " source=" + source.name() + " missing=" + e.getMessage(),
                    e);
        } finally {
            discard(provider);
            if (isClosed) {
                close();
            }
        }
    }

    @Override
    public boolean forget() {
        Answer refused = last;
        last = null;
        if (fetcher.forget()) {
            return true;
        }
        AwsCredentialsProvider provider = idle.getAndSet(null);
        discard(provider);
        return refused != null && provider == null; // the last renewal has failed
    }

    @Override
    public void answered() {
        isAnswered = true;
    }

    /** Returns whether there are credentials that have never reached DynamoDB. */
    boolean isUntried() {
        return hasWorked && !isAnswered;
    }

    @Override
    public BackendUnavailableException late() {
        return fetcher.late();
    }

    @Override
    public void close() {
        isClosed = true;
        discard(idle.getAndSet(null));
    }

    private static void discard(@Nullable AwsCredentialsProvider provider) {
        if (provider instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
