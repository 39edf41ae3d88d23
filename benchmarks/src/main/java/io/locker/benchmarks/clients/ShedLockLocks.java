package io.locker.benchmarks.clients;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.dynamodb2.DynamoDBLockProvider;
import net.javacrumbs.shedlock.provider.dynamodb2.DynamoDBUtils;
import net.javacrumbs.shedlock.provider.mongo.MongoLockProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughput;

/**
 * ShedLock's providers. They cannot wait for a lock, so a waiter tries again as often as Spring's registry does.
 *
 * @param provider the locks
 * @param lease the time after which a lock is free without a release, or empty for 30 seconds
 * @param closeClient closes the store's client
 */
public record ShedLockLocks(LockProvider provider, Optional<Duration> lease, Runnable closeClient)
        implements ComparedClient {
    private static final String TABLE = "shedlock";
    private static final long RETRY_MILLIS = 100;

    /** Each store has its own class, so that a JVM needs only the libraries of that store. */
    static final class OnMongo {
        private OnMongo() {}

        static ShedLockLocks open(String address, Optional<Duration> lease) {
            MongoClient client = MongoClients.create(address);
            return new ShedLockLocks(new MongoLockProvider(client.getDatabase(TABLE)), lease, client::close);
        }
    }

    /** The provider for DynamoDB. */
    public static final class OnDynalite {
        private OnDynalite() {}

        static ShedLockLocks open(String address, Optional<Duration> lease) {
            DynamoDbClient client = dynalite(address);
            return new ShedLockLocks(new DynamoDBLockProvider(client, TABLE), lease, client::close);
        }

        /** Creates the table in dynalite. */
        public static void prepare(String address) {
            try (DynamoDbClient client = dynalite(address)) {
                ProvisionedThroughput ignoredByDynalite = ProvisionedThroughput.builder()
                        .readCapacityUnits(1L)
                        .writeCapacityUnits(1L)
                        .build();
                DynamoDBUtils.createLockTable(client, TABLE, ignoredByDynalite);
            }
        }

        private static DynamoDbClient dynalite(String address) {
            return DynamoDbClient.builder()
                    .endpointOverride(
                            URI.create(URI.create(address).getQuery().replaceFirst(".*endpoint=([^&]*).*", "$1")))
                    .region(Region.US_EAST_1)
                    .credentialsProvider(() -> AwsBasicCredentials.create("dummy", "dummy"))
                    .build();
        }
    }

    @Override
    public ComparedLock lock(String name) {
        return new ComparedLock() {
            private Optional<SimpleLock> held = Optional.empty();

            @Override
            public void acquire() throws InterruptedException {
                for (held = attempt(name); held.isEmpty(); held = attempt(name)) {
                    TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                }
            }

            @Override
            public void release() {
                held.orElseThrow().unlock();
            }
        };
    }

    private Optional<SimpleLock> attempt(String name) {
        Duration atMost = lease.orElse(Duration.ofSeconds(30));
        return provider.lock(new LockConfiguration(ClockProvider.now(), name, atMost, Duration.ZERO));
    }

    @Override
    public void close() {
        closeClient.run();
    }
}
