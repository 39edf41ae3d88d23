package io.locker.dynamodb;

import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

/**
 * The provider of backends that keep locks in Amazon DynamoDB.
 *
 * <p>{@code dynamodb://table/namespace?region=eu-west-1} names an existing table, and the namespace of the locks in it
 * ({@code locker} by default). The credentials come from the first configured source of the AWS SDK, unless the address
 * begins with {@code dynamodb://keyId:secretKey@}.
 *
 * <p>Further parameters: {@code endpoint}, the URL of another server than the region's; {@code ca}, a PEM file of the
 * certificates to trust; {@code passwordFile}, a file with the secret key.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class DynamoDbBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public DynamoDbBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("dynamodb");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public Backend open(OpenRequest request) {
        return VersionedBackend.open(DynamoDbStore.open(request), request);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return VersionedBackend.openExisting(DynamoDbStore.open(request), request);
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        DynamoDbAddress address = DynamoDbAddress.of(request);
        address.examineCertificates(request, checkup);
        DynamoDbConnection connection = DynamoDbConnection.create(address, request, System.getenv());
        checkup.reportEncryption(connection.usesTls());
        try (DynamoDbStore store = new DynamoDbStore(connection, address.options(), request)) {
            checkup.sound(Check.CONNECTION, "DynamoDB accepts the credentials, and the table has the right keys.");
            store.description().examine(checkup);
            VersionedBackend.examine(store, request, checkup);
        }
    }
}
