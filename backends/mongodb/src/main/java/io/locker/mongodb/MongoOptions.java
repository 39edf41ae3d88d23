package io.locker.mongodb;

import com.mongodb.MongoNamespace;
import com.mongodb.client.MongoClient;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.start.Startup;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** The settings for locks on an application's own {@link MongoClient}. Instances are immutable. */
public final class MongoOptions {
    private final MongoNamespace namespace;

    private MongoOptions(String database, String collection) {
        namespace = MongoAddress.namespace(
                Objects.requireNonNull(database, "database"), Objects.requireNonNull(collection, "collection"));
    }

    /**
     * Returns the options for the collection {@code locker} in the database {@code locker}.
     *
     * @return the default options
     */
    public static MongoOptions defaults() {
        return new MongoOptions(MongoAddress.DEFAULT_NAME, MongoAddress.DEFAULT_NAME);
    }

    /**
     * Returns a copy with another database.
     *
     * @param database the name of a database other than {@code admin}, {@code config} and {@code local}
     * @return the new options
     * @throws IllegalArgumentException if the name is invalid
     */
    public MongoOptions withDatabase(String database) {
        return new MongoOptions(database, namespace.getCollectionName());
    }

    /**
     * Returns a copy with another collection.
     *
     * @param collection the name of a collection that only Locker uses; 1 to 120 characters of {@code [A-Za-z0-9_.-]}
     * @return the new options
     * @throws IllegalArgumentException if the name is invalid
     */
    public MongoOptions withCollection(String collection) {
        return new MongoOptions(namespace.getDatabaseName(), collection);
    }

    /**
     * Opens a backend for {@link io.locker.Locker#using}. Blocks for at most the request timeout for each request.
     *
     * <p>The backend neither changes nor closes the client. The client's concerns, read preference and timeouts do not
     * apply to the backend's requests, and these join no transaction. The driver repeats only those that an overloaded
     * server has not run.
     *
     * @param client the client, from whose pool the backend takes up to ten connections at a time, and more only for
     *     the pings that follow a heartbeat's timeout
     * @param requestTimeout the timeout of each request; at least 1 ms
     * @return the backend, to be closed before the client
     * @throws IllegalArgumentException if the timeout is too short
     * @throws BackendUnavailableException if MongoDB cannot be reached or used; a retry is safe
     * @throws io.locker.api.NotPermittedException if the client's user lacks a privilege
     */
    public StoreBackend open(MongoClient client, Duration requestTimeout) {
        Objects.requireNonNull(client, "client");
        if (requestTimeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "The request timeout must be at least 1 ms. requestTimeout=" + requestTimeout);
        }
        BackendUri name = new BackendUri("mongodb", namespace.getFullName(), Map.of());
        OpenRequest request = new OpenRequest(name, requestTimeout, TimeSource.system());
        return Startup.open(requestTimeout, () -> {
            MongoConnection connection = new MongoConnection(password -> client, namespace, request);
            return VersionedBackend.open(MongoStore.open(connection, request, false), request);
        });
    }
}
