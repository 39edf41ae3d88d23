package io.locker.dynamodb;

import io.locker.internal.Credentials;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/**
 * A client of the SDK, with the actions that only its owner may take.
 *
 * @param client the client
 * @param forgetSecret makes the next request read the secret key again
 * @param suspend closes the client's connections
 * @param close closes the client
 */
record DynamoDbConnection(DynamoDbClient client, Runnable forgetSecret, Runnable suspend, Runnable close) {

    /** Uses the application's client, and leaves it as it is. */
    static DynamoDbConnection borrow(DynamoDbClient client) {
        return new DynamoDbConnection(Objects.requireNonNull(client, "client"), () -> {}, () -> {}, () -> {});
    }

    /** Builds a client for an address, without using the network. */
    static DynamoDbConnection create(DynamoDbAddress address) {
        SuspendableHttpClient http =
                new SuspendableHttpClient(() -> address.tls().load().context());
        AtomicReference<@Nullable AwsCredentials> cached = new AtomicReference<>();
        Credentials key = address.accessKey();
        DynamoDbClientBuilder builder = DynamoDbClient.builder()
                .httpClient(http)
                .region(Region.of(address.region()))
                // The mode "auto", which the environment could select, asks the instance's metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(
                        key == null ? DefaultCredentialsProvider.builder().build() : () -> resolve(key, cached));
        if (address.endpoint() != null) {
            builder.endpointOverride(address.endpoint());
        }
        DynamoDbClient client = builder.build();
        return new DynamoDbConnection(client, () -> cached.set(null), http::suspend, () -> {
            http.close();
            client.close();
        });
    }

    private static AwsCredentials resolve(Credentials key, AtomicReference<@Nullable AwsCredentials> cached) {
        AwsCredentials credentials = cached.get();
        if (credentials == null) {
            credentials = AwsBasicCredentials.create(key.user(), Objects.requireNonNull(key.password()));
            cached.set(credentials);
        }
        return credentials;
    }
}
