package io.locker.dynamodb;

import io.locker.spi.BackendProvider.OpenRequest;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/**
 * A client of the SDK, with the actions that only its owner may take.
 *
 * @param client the client
 * @param forgetSecret makes the next request read the credentials again
 * @param suspend closes the client's connections
 * @param close closes the client
 * @param proxyField names the proxies in a message, after a space; empty if there is none
 */
record DynamoDbConnection(
        DynamoDbClient client, Runnable forgetSecret, Runnable suspend, Runnable close, Supplier<String> proxyField) {

    /** Uses the application's client, and leaves it as it is. */
    static DynamoDbConnection borrow(DynamoDbClient client) {
        return new DynamoDbConnection(Objects.requireNonNull(client, "client"), () -> {}, () -> {}, () -> {}, () -> "");
    }

    /** Builds a client for an address, without using the network. */
    static DynamoDbConnection create(DynamoDbAddress address, OpenRequest request, Map<String, String> environment) {
        RoutingHttpClient http = new RoutingHttpClient(request, address.tls()::context, environment);
        DynamoDbIdentity identity = address.login()
                .password()
                .map(secret -> DynamoDbIdentity.ofKey(address.login().user(), secret::read))
                .orElseGet(DynamoDbIdentity::ofEnvironment);
        DynamoDbClientBuilder builder = DynamoDbClient.builder()
                .httpClient(http)
                .region(Region.of(address.region()))
                // The mode "auto", which the environment could select, asks the instance's metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(identity);
        if (address.endpoint() != null) {
            builder.endpointOverride(address.endpoint());
        }
        DynamoDbClient client = builder.build();
        Runnable close = () -> {
            http.close();
            client.close();
        };
        return new DynamoDbConnection(client, identity::close, http::suspend, close, http::proxyField);
    }
}
