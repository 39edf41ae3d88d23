package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.setup.NotSetUp;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.product.LiveLockQueries;
import io.locker.spi.Backend;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import java.util.Set;

/**
 * The provider of {@code mysql:} and {@code mariadb:} backends. Either scheme works with either server.
 *
 * <p>{@code mysql://user:password@host1:3306,host2/database} names the database and the servers, of which the writable
 * one is used. An address needs {@code org.mariadb.jdbc:mariadb-java-client} on the class path. An application that has
 * a {@link javax.sql.DataSource}, with either vendor's driver, uses {@link MysqlOptions} instead.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class MysqlBackendProvider implements SqlStoreProvider {
    private static final Set<String> SCHEMES = Set.of("mysql", "mariadb");

    /** Creates the provider; called by the service loader. */
    public MysqlBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return SCHEMES;
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        MysqlExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        return open(request, new MysqlAddress(request.uri(), PasswordSource.of(request)), Policy.INSTALL);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        MysqlAddress address = new MysqlAddress(request.uri(), PasswordSource.of(request));
        try {
            return open(request, address.withoutCreatingDatabase(), Policy.NEVER_INSTALL);
        } catch (BackendUnavailableException e) {
            throw address.wouldCreateDatabase(e) ? NotSetUp.error("server=" + request.uri()) : e;
        }
    }

    private static Backend open(OpenRequest request, MysqlAddress address, Policy policy) {
        try {
            boolean portable = StoreKind.selectsPortable(request.uri());
            SqlTarget target = MysqlConnector.target(
                    address, request, LiveLockQueries.ofMysql(address.options().prefix(), portable));
            Backend backend = portable
                    ? SqlStoreProvider.of("jdbc").openStore(target, policy)
                    : MysqlBackend.open(
                            pool(target), address.options(), target.shown(), request.requestTimeout(), policy);
            MysqlConnector.servers(address, request.requestTimeout()).warnInBackground();
            return backend;
        } catch (NoClassDefFoundError e) {
            if (!String.valueOf(e.getMessage()).startsWith("org/mariadb/")) {
                throw e;
            }
            throw BackendUnavailableException.lasting(
                    "An address of MySQL or MariaDB needs org.mariadb.jdbc:mariadb-java-client on the class path; add"
                            + " it, or give Locker a DataSource. missing=" + e.getMessage(),
                    e);
        }
    }

    @Override
    public StoreBackend openStore(SqlTarget target, Policy policy) {
        MysqlOptions options =
                MysqlOptions.defaults().withPrefix(target.prefix()).withConnections(target.connections());
        options = target.maxGrantPause().map(options::withMaxGrantPause).orElse(options);
        return MysqlBackend.open(
                pool(target), options, target.shown(), target.request().requestTimeout(), policy);
    }

    @Override
    public void examineStore(SqlTarget target, Checkup checkup) {
        MysqlExaminer.examine(target, target.maxGrantPause().orElse(null), checkup);
    }

    static ConnectionPool pool(SqlTarget target) {
        return new ConnectionPool(target.opener(), new MysqlDialect(), target.connections());
    }
}
