package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.SqlFailure;
import io.locker.internal.SqlProduct;
import io.locker.jdbc.choice.OtherStore;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.jdbc.mysql.MysqlStores;
import io.locker.jdbc.postgresql.PostgresStores;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.Checkup;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

/**
 * The provider of {@code jdbc:} backends. Once it has connected, it opens the native store of PostgreSQL or MySQL if
 * the database calls for that, and the portable store otherwise.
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
        return openChosen(request, Policy.INSTALL);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        try {
            return openChosen(request, Policy.NEVER_INSTALL);
        } catch (BackendUnavailableException e) {
            throw SqlErrors.isCausedBy(e, SqlFailure.NO_DATABASE)
                    ? VersionedBackend.notSetUp("server=" + request.uri())
                    : e;
        }
    }

    private static Backend openChosen(OpenRequest request, Policy policy) {
        JdbcAddress address = new JdbcAddress(request, policy.installs());
        String prefix = address.options().prefix();
        return OtherStore.follow(
                () -> SqlStore.open(address.newRequests(), prefix, address.selectsPortable(), policy, request)
                        .openBackend(policy, request),
                product -> product == SqlProduct.POSTGRESQL
                        ? PostgresStores.open(address.nativeTarget(), policy)
                        : MysqlStores.open(address.nativeTarget(), policy));
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        JdbcAddress address = new JdbcAddress(request, false);
        String prefix = address.options().prefix();
        try {
            JdbcExaminer.examine(address.newRequests(), prefix, address.selectsPortable(), request, checkup);
        } catch (BackendUnavailableException e) {
            if (OtherStore.productOrRethrow(e) == SqlProduct.POSTGRESQL) {
                PostgresStores.examine(address.nativeTarget(), checkup);
            } else {
                MysqlStores.examine(address.nativeTarget(), checkup);
            }
        }
    }
}
