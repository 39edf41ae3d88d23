package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.choice.OtherStore;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.Backend;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

/**
 * The provider of {@code jdbc:} backends. Once it has connected, it opens the native store of PostgreSQL or MySQL if
 * the database calls for that, and the portable store otherwise.
 *
 * <p>The address is the URL of a JDBC driver on the class path, such as {@code jdbc:h2:tcp://host/locks}. An
 * application that has a {@link javax.sql.DataSource} uses {@link JdbcOptions} instead.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class JdbcBackendProvider implements SqlStoreProvider {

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
                        ? SqlStoreProvider.of("postgresql").openStore(address.nativeTarget(), policy)
                        : SqlStoreProvider.of("mysql").openStore(address.nativeTarget(), policy));
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        JdbcAddress address = new JdbcAddress(request, false);
        String prefix = address.options().prefix();
        try {
            JdbcExaminer.examine(address.newRequests(), prefix, address.selectsPortable(), request, checkup);
        } catch (BackendUnavailableException e) {
            if (OtherStore.productOrRethrow(e) == SqlProduct.POSTGRESQL) {
                SqlStoreProvider.of("postgresql").examineStore(address.nativeTarget(), checkup);
            } else {
                SqlStoreProvider.of("mysql").examineStore(address.nativeTarget(), checkup);
            }
        }
        address.examineEncryption(checkup);
    }

    @Override
    public StoreBackend openStore(SqlTarget target, Policy policy) {
        String prefix = checkedPrefix(target);
        return SqlStore.open(requests(target), prefix, true, policy, target.request())
                .openBackend(policy, target.request());
    }

    @Override
    public void examineStore(SqlTarget target, Checkup checkup) {
        String prefix = checkedPrefix(target);
        JdbcExaminer.examine(requests(target), prefix, true, target.request(), checkup);
    }

    private static String checkedPrefix(SqlTarget target) {
        return JdbcOptions.defaults().withPrefix(target.prefix()).prefix();
    }

    private static SqlRequests requests(SqlTarget target) {
        return new SqlRequests(
                new ConnectionPool(target.opener(), PortableDialect.INSTANCE, target.connections()),
                new SqlErrors(target.shown(), ""),
                target.connections(),
                target.request());
    }
}
