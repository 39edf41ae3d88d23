package io.locker.dynamodb.request;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.ServerClock;
import io.locker.spi.TimeSource;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;

/**
 * Makes calls of the SDK without its retries, and reads the server's clock from the responses. Thread-safe.
 *
 * <p>After a lost response, the SDK would resend a conditional write, which then conflicts with its own success. A
 * plugin on each request turns retries off, so the application's client stays as it is. An interceptor lets a request
 * be transmitted only once, and not after its caller has given up.
 *
 * <p>Calls run on the runner's threads, while the caller only waits. The SDK fails a call if its thread is interrupted,
 * and its timeout cannot end the search for credentials or a host.
 */
public final class DynamoDbRequests {
    public static final int MAX_REQUESTS = 12;
    public static final int MAX_HEARTBEATS = 4;

    private static final RetryStrategy NO_RETRIES = AwsRetryStrategy.doNotRetry();

    private final BackendUri address;
    private final StoreRunner runner;
    private final RequestCredentials credentials;
    private final Supplier<String> proxyField;
    private final ServerClock clock;

    /** A call of the SDK, which must apply the given settings to its request. */
    public interface Call<T> extends Function<Consumer<AwsRequestOverrideConfiguration.Builder>, T> {}

    public DynamoDbRequests(OpenRequest request, RequestCredentials credentials, Supplier<String> proxyField) {
        this.proxyField = proxyField;
        this.credentials = credentials;
        address = request.uri();
        runner = new StoreRunner("dynamodb", request, MAX_REQUESTS, MAX_HEARTBEATS);
        // The header has whole seconds, and the second one allows for differences between the service's hosts.
        clock = new ServerClock(request.time(), Duration.ofSeconds(2));
    }

    /** Returns the settings for an application's own client; the address appears only in messages. */
    public static OpenRequest settings(String address, Duration requestTimeout) {
        if (requestTimeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "The request timeout must be at least 1 ms. requestTimeout=" + requestTimeout);
        }
        return new OpenRequest(BackendUri.parse(address), requestTimeout, TimeSource.system());
    }

    public StoreRunner runner() {
        return runner;
    }

    public ServerClock clock() {
        return clock;
    }

    /** Makes a call through the runner. */
    public <T> T run(Kind kind, String table, Duration timeout, Call<T> call) {
        return runner.run(kind, timeout, attempt -> send(attempt, table, call));
    }

    /**
     * Makes a call on the runner's thread. The call may send one request at a time, each with the given settings.
     *
     * @throws ConditionalCheckFailedException if the condition of a write was not met
     * @throws LockException for any other failure
     */
    public <T> T send(Attempt attempt, String table, Call<T> call) {
        attempt.notSent();
        attempt.loggingIn(null);
        boolean renewed = false;
        boolean corrected = false;
        while (true) {
            Transmission transmission = null;
            try {
                attempt.notSent();
                attempt.describeTimeout(credentials::late);
                AwsCredentials signer = credentials.await(attempt.remaining()).orElse(null);
                if (signer != null) {
                    attempt.describeTimeout(this::silent);
                }
                transmission = new Transmission(attempt, signer);
                return call.apply(transmission::configure);
            } catch (ConditionalCheckFailedException e) {
                throw e;
            } catch (RuntimeException e) {
                SentRequest sent = new SentRequest(transmission == null ? null : transmission.signed);
                if (!corrected && sent.isRefusedForItsTime(e)) {
                    corrected = true; // The SDK has set its clock by the response.
                    continue;
                }
                boolean wasDue = DynamoDbErrors.isRefusedLogin(e) && credentials.forget();
                if (renewed || !(wasDue || DynamoDbErrors.isExpiredLogin(e))) {
                    throw DynamoDbErrors.translate(e, sent, attempt, "table=" + table + proxyField.get());
                }
                renewed = true;
            }
        }
    }

    private LockException silent() {
        return new BackendUnavailableException(
                "The store did not respond in time. address=" + address + proxyField.get(), null);
    }

    /** Lets the SDK transmit a request at most once, and not after its caller has given up. */
    private final class Transmission implements ExecutionInterceptor {
        private final Attempt attempt;
        private final @Nullable AwsCredentials signer;
        private @Nullable SdkHttpRequest signed;
        private long sentAt;

        Transmission(Attempt attempt, @Nullable AwsCredentials signer) {
            this.signer = signer;
            this.attempt = attempt;
        }

        /** A plugin changes only the copy of the client's settings that the SDK makes for this request. */
        void configure(AwsRequestOverrideConfiguration.Builder request) {
            attempt.notSent();
            if (signer != null) {
                request.credentialsProvider(StaticCredentialsProvider.create(signer));
            }
            request.apiCallTimeout(attempt.remaining())
                    .addPlugin(client -> client.overrideConfiguration(client.overrideConfiguration().toBuilder()
                            .retryStrategy(NO_RETRIES)
                            .addExecutionInterceptor(this)
                            .build()));
        }

        @Override
        public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
            if (attempt.isSent()) {
                throw NonRetryableException.create("The request was already sent or abandoned.");
            }
            attempt.describeTimeout(DynamoDbRequests.this::silent);
            attempt.sending();
            signed = context.httpRequest();
            sentAt = clock.nanos();
        }

        @Override
        public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
            int status = context.httpResponse().statusCode();
            if (status < 500) {
                credentials.answered();
            }
            context.httpResponse()
                    .firstMatchingHeader("Retry-After")
                    .filter(seconds -> status >= 400 && seconds.matches("[0-9]{1,9}"))
                    .ifPresent(seconds -> attempt.pause(Duration.ofSeconds(Long.parseLong(seconds))));
            try {
                // Other statuses can come from a proxy, with its own clock.
                context.httpResponse()
                        .firstMatchingHeader("Date")
                        .filter(date -> status == 200 || status == 400)
                        .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))
                        .ifPresent(date -> clock.observe(date, sentAt));
            } catch (DateTimeParseException e) {
                // The clock keeps its last reading.
            }
        }
    }
}
