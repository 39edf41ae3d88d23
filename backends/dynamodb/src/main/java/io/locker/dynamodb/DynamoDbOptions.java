package io.locker.dynamodb;

import io.locker.api.BackendUnavailableException;
import io.locker.dynamodb.request.DynamoDbRequests;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.StoreBackend;
import io.locker.start.Startup;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.Objects;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * The location of locks in DynamoDB, for an application that has its own client. Instances are immutable.
 *
 * <pre>{@code
 * LockerOptions options = LockerOptions.defaults();
 * Locker locker = Locker.using(DynamoDbOptions.of("locks").open(client, options.requestTimeout()), options);
 * }</pre>
 */
public final class DynamoDbOptions {
    private final String table;
    private final String namespace;

    private DynamoDbOptions(String table, String namespace) {
        if (!Objects.requireNonNull(table, "table").matches("[A-Za-z0-9_.-]{3,255}")) {
            throw new IllegalArgumentException(
                    "The table's name must have 3 to 255 characters from [A-Za-z0-9_.-]; in an address, a host belongs"
                            + " in the parameter endpoint.");
        }
        if (!Objects.requireNonNull(namespace, "namespace").matches("[A-Za-z0-9_.-]{1,200}")) {
            throw new IllegalArgumentException("The namespace must have 1 to 200 characters from [A-Za-z0-9_.-].");
        }
        this.table = table;
        this.namespace = namespace;
    }

    /**
     * Returns the options for a table, with the namespace {@code locker}.
     *
     * @param table the name of an existing table with the partition key {@code pk} and the sort key {@code sk}, both
     *     strings
     * @return the options
     * @throws IllegalArgumentException if the name is invalid
     */
    public static DynamoDbOptions of(String table) {
        return new DynamoDbOptions(table, "locker");
    }

    /**
     * Returns a copy with another namespace. Clients share locks only if they use the same table and namespace.
     *
     * @param namespace 1 to 200 characters from {@code [A-Za-z0-9_.-]}
     * @return the new options
     * @throws IllegalArgumentException if the namespace is invalid
     */
    public DynamoDbOptions withNamespace(String namespace) {
        return new DynamoDbOptions(table, namespace);
    }

    /**
     * Returns the name of the table.
     *
     * @return the name
     */
    public String table() {
        return table;
    }

    /**
     * Returns the namespace, with which all of Locker's partition keys begin.
     *
     * @return the namespace
     */
    public String namespace() {
        return namespace;
    }

    /**
     * Opens a backend on the application's client. The backend turns off the SDK's retries for its own requests, and
     * neither changes nor closes the client. This method blocks for at most the timeout per request, after up to a
     * minute for the client's credentials.
     *
     * @param client a client that reaches DynamoDB without a cache such as DAX
     * @param requestTimeout the timeout of each call; must be at least 1 ms
     * @return the backend, which the caller or its {@code Locker} closes
     * @throws IllegalArgumentException if the timeout is invalid
     * @throws BackendUnavailableException if DynamoDB cannot be reached, or the table is missing or unsuitable; a retry
     *     is safe
     */
    public StoreBackend open(DynamoDbClient client, Duration requestTimeout) {
        OpenRequest request = DynamoDbRequests.settings("dynamodb://" + table + "/" + namespace, requestTimeout);
        DynamoDbConnection.prefetch(client, request);
        return Startup.open(
                requestTimeout, () -> VersionedBackend.open(DynamoDbStore.borrowing(client, this, request), request));
    }

    @Override
    public String toString() {
        return "table=" + table + " namespace=" + namespace;
    }
}
