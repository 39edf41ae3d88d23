package io.locker.jdbc.choice;

import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import java.util.ServiceLoader;

/**
 * A provider that can open its store on another provider's connections. The database decides which store a client uses,
 * and the providers find each other through this interface, so that no backend depends on another. Not public API.
 */
public interface SqlStoreProvider extends BackendProvider {
    /**
     * Opens this provider's store.
     *
     * @param target the database
     * @param policy what to do about missing tables
     * @return the backend
     */
    StoreBackend openStore(SqlTarget target, Policy policy);

    /**
     * Examines this provider's store.
     *
     * @param target the database
     * @param checkup receives the findings
     */
    void examineStore(SqlTarget target, Checkup checkup);

    /**
     * Finds a provider.
     *
     * @param scheme one of its schemes
     * @return the provider
     */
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
