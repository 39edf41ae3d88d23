package io.locker.jdbc.choice;

import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import java.util.ServiceLoader;

/**
 * A provider that can open its store on another provider's connections. The database decides which store a client uses,
 * and the providers find each other through this interface, so that no backend depends on another.
 */
public interface SqlStoreProvider extends BackendProvider {
    /** Opens this provider's store, with a policy for missing tables. */
    StoreBackend openStore(SqlTarget target, Policy policy);

    /** Examines this provider's store. */
    void examineStore(SqlTarget target, Checkup checkup);

    /** Finds the provider of a scheme. */
    static SqlStoreProvider of(String scheme) {
        for (SqlStoreProvider provider :
                ServiceLoader.load(SqlStoreProvider.class, SqlStoreProvider.class.getClassLoader())) {
            if (provider.schemes().contains(scheme)) {
                return provider;
            }
        }
        throw new IllegalStateException(
                "A store of locker-jdbc is missing; keep META-INF/services when you repackage it. scheme=" + scheme);
    }
}
