package io.locker.jdbc.postgresql;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.jdbc.connection.Connections;
import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** The outage contract on an application's HikariCP pool. */
@Tag("slow")
final class HikariOutageContractTest extends PostgresOutageBase {
    private final Set<HikariDataSource> pools = ConcurrentHashMap.newKeySet();

    /** Another transaction locks all tables, as a migration or VACUUM FULL does. */
    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        try {
            Connection blocker = PostgresTestSchema.connect(server.url());
            blocker.setAutoCommit(false);
            try (Statement statement = blocker.createStatement()) {
                statement.execute("lock table locker.locker_session, locker.locker_inbox, locker.locker_lock");
            }
            return () -> Connections.closeQuietly(blocker);
        } catch (SQLException e) {
            throw new IllegalStateException("The tables could not be locked.", e);
        }
    }

    /** The application's pool has one connection. */
    @Override
    protected int connectionLimit() {
        return CONNECTION_LIMIT + 1;
    }

    @Override
    protected boolean borrowsConnections() {
        return true;
    }

    @Override
    protected Locker open(String address, LockerOptions options) {
        HikariDataSource pool = new HikariDataSource();
        pools.add(pool);
        pool.setJdbcUrl("jdbc:" + address.replace("postgres@", ""));
        pool.setUsername("postgres");
        pool.addDataSourceProperty("ApplicationName", "locker");
        pool.setMaximumPoolSize(1);
        return Locker.using(PostgresOptions.defaults().open(pool, options.requestTimeout()), options);
    }

    @AfterAll
    void closePools() {
        pools.forEach(HikariDataSource::close);
    }
}
