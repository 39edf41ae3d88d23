package io.locker.dynamodb;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/** One test's own namespace on the shared dynalite. */
final class DynamoDbTestStore implements VersionedStoreSubject {
    static {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    private final int port;
    private final String namespace = UUID.randomUUID().toString();

    DynamoDbTestStore() {
        this(TestServers.shared(DynaliteLaunchConfig.PLAIN).port());
    }

    DynamoDbTestStore(int port) {
        this.port = port;
    }

    static OpenRequest request(String address, Duration timeout) {
        return new OpenRequest(BackendUri.parse(address), timeout, TimeSource.system());
    }

    /** Prepares a client such as an application has, with the SDK's default retries. */
    static DynamoDbClientBuilder applicationClient(int port) {
        return DynamoDbClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("dummy", "dummy")));
    }

    int port() {
        return port;
    }

    String namespace() {
        return namespace;
    }

    String address() {
        return DynaliteLaunchConfig.address(port, DynaliteLaunchConfig.TABLE + "/" + namespace);
    }

    @Override
    public VersionedStore connect(TimeSource time) {
        return DynamoDbStore.open(new OpenRequest(BackendUri.parse(address()), Await.SOON, time));
    }

    /** Returns the keys of the given kinds. */
    List<String> keys(String... kinds) {
        try (VersionedStore store = connect(TimeSource.system())) {
            return Stream.of(kinds)
                    .flatMap(kind -> store.list(kind, "", 1_000, Await.SOON).stream())
                    .map(VersionedStore.Item::key)
                    .toList();
        }
    }

    LockSubject lockSubject() {
        return new VersionedLockSubject(this) {
            @Override
            public Optional<String> address() {
                return Optional.of(DynamoDbTestStore.this.address());
            }

            @Override
            public boolean supportsManyWrites() {
                return false;
            }
        };
    }
}
