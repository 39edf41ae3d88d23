package io.locker.mongodb;

import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import io.locker.spi.VersionedStore;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

/**
 * The provider of backends that keep locks in a collection of MongoDB.
 *
 * <p>{@code mongodb://user:password@one,two,three:27017/database} names members of a replica set, and the database
 * ({@code locker} by default). {@code mongodb+srv://name/database} finds the members in DNS, and turns TLS on.
 *
 * <p>Parameters: {@code collection} ({@code locker} by default); {@code passwordFile}, a file with the password;
 * {@code ca}, a PEM file of the certificates to trust; {@code cert} and {@code key}, the client's PEM files; and those
 * of MongoDB's connection strings that say how to connect, such as {@code replicaSet}, {@code authSource} and
 * {@code tls}.
 *
 * <p>On a sharded cluster, each poll is also a write. A holder's {@code onContended} callback can come late there.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class MongoBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public MongoBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("mongodb", "mongodb+srv");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public Backend open(OpenRequest request) {
        return VersionedBackend.open(store(request, false), request);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return VersionedBackend.openExisting(store(request, true), request);
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        MongoExaminer.examine(request, checkup);
    }

    static VersionedStore store(OpenRequest request, boolean mustExist) {
        return MongoStore.open(MongoConnection.to(MongoAddress.of(request), request), request, mustExist);
    }
}
