package io.locker.dynamodb;

import io.locker.dynamodb.request.RequestCredentials;
import io.locker.internal.credentials.CredentialFetcher;
import io.locker.internal.credentials.SpareCredentials;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.spi.BackendProvider.OpenRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/**
 * A client of the SDK, with the actions that only its owner may take.
 *
 * @param suspend closes the client's connections
 * @param proxyField names the proxies in a message, after a space; empty if there is none
 */
record DynamoDbConnection(
        DynamoDbClient client,
        RequestCredentials credentials,
        Runnable suspend,
        Runnable close,
        Supplier<String> proxyField) {
    private static final SpareCredentials<DynamoDbIdentity> SPARES = new SpareCredentials<>(DynamoDbIdentity::close);

    /** Uses the application's client, and leaves it as it is. */
    static DynamoDbConnection borrow(DynamoDbClient client) {
        return new DynamoDbConnection(
                Objects.requireNonNull(client, "client"), RequestCredentials.OF_CLIENT, () -> {}, () -> {}, () -> "");
    }

    /** Lets the provider of an application's client fill its cache, within the limit of a fetch. */
    static void prefetch(DynamoDbClient client, OpenRequest request) {
        Supplier<Boolean> ask = () -> {
            try {
                return client.serviceClientConfiguration()
                                .credentialsProvider()
                                .resolveIdentity()
                                .join()
                        != null;
            } catch (RuntimeException e) {
                return false; // A wrapper may hide the provider, and the first request reports any other failure.
            }
        };
        String late = "The client's provider of AWS credentials did not respond in time.";
        new CredentialFetcher<>(ask, late, CredentialFetcher.IfHung.KEEP, request.time())
                .prefetch(request.requestTimeout());
    }

    /** Fetches the credentials for an address, and builds a client without connecting. */
    static DynamoDbConnection create(DynamoDbAddress address, OpenRequest request, Map<String, String> environment) {
        ProfileFile profiles = AwsProfiles.read();
        CredentialSource source = address.login()
                .password()
                .map(secret -> CredentialSource.ofKey(address.login().user(), secret::read))
                .orElseGet(() -> CredentialSource.ofEnvironment(profiles, address.region()));
        Object key = List.of(request, source.name(), profiles);
        DynamoDbIdentity identity = SPARES.take(key).orElseGet(() -> new DynamoDbIdentity(source, request));
        RoutingHttpClient http = new RoutingHttpClient(request, address.tls()::context, environment);
        DynamoDbClientBuilder builder = DynamoDbClient.builder()
                .httpClient(http)
                .region(Region.of(address.region()))
                // The mode "auto", which the environment could select, asks the instance's metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(settings -> settings.defaultProfileFile(profiles))
                // Each request brings its credentials.
                .credentialsProvider(AnonymousCredentialsProvider.create());
        if (address.endpoint() != null) {
            builder.endpointOverride(address.endpoint());
        }
        DynamoDbClient client = AwsProfiles.withUnmarkedFiles(builder::build);
        Runnable close = () -> {
            http.close();
            client.close();
            if (source.isProfile() && identity.isUntried()) {
                SPARES.leave(key, identity, request.time());
            } else {
                identity.close();
            }
        };
        DynamoDbConnection connection =
                new DynamoDbConnection(client, identity, http::suspend, close, http::proxyField);
        try {
            if (!connection.usesTls()) {
                UnenforcedTls.check(request.uri(), request.uri().parameters(), "an https:// endpoint");
            }
            identity.prefetch();
        } catch (RuntimeException e) {
            close.run();
            throw e;
        }
        return connection;
    }

    /** The SDK also takes an endpoint from the environment, and from the profile. */
    boolean usesTls() {
        return client.serviceClientConfiguration()
                .endpointOverride()
                .map(endpoint -> "https".equalsIgnoreCase(endpoint.getScheme()))
                .orElse(true);
    }
}
