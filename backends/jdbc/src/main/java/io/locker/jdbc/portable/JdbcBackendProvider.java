package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.SqlFailure;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

/**
 * The provider of {@code jdbc:} backends, for SQL databases that have no backend of their own.
 *
 * <p>The address is the URL of a JDBC driver on the class path, such as {@code jdbc:h2:tcp://host/locks}. An
 * application that has a {@link javax.sql.DataSource} uses {@link JdbcOptions} instead.
 */
public final class JdbcBackendProvider implements BackendProvider {

    /** Creates the provider; called by the service loader. */
    public JdbcBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("jdbc");
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public Backend open(OpenRequest request) {
        return VersionedBackend.open(openStore(request, Policy.INSTALL), request);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        try {
            return VersionedBackend.openExisting(openStore(request, Policy.NEVER_INSTALL), request);
        } catch (BackendUnavailableException e) {
            throw SqlErrors.isCausedBy(e, SqlFailure.NO_DATABASE)
                    ? VersionedBackend.notSetUp("server=" + request.uri())
                    : e;
        }
    }

    static SqlStore openStore(OpenRequest request, Policy policy) {
        JdbcAddress address = new JdbcAddress(request, policy.installs());
        return SqlStore.open(address.newRequests(), address.options().table(), policy, request);
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        JdbcExaminer.examine(request, checkup);
    }
}
