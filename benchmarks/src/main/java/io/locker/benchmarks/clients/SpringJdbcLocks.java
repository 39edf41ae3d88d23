package io.locker.benchmarks.clients;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * Spring Integration's registry of locks in a database, with a pool of connections.
 *
 * @param pool the connections
 * @param repository the table
 * @param registry the locks
 */
public record SpringJdbcLocks(HikariDataSource pool, DefaultLockRepository repository, JdbcLockRegistry registry)
        implements ComparedClient {

    /** The table that comes with the library, as its script makes it. */
    private static final String TABLE = """
            create table if not exists INT_LOCK (
              lock_key char(36) not null,
              region varchar(100) not null,
              client_id char(36),
              created_date timestamp not null,
              expired_after timestamp not null,
              constraint int_lock_pk primary key (lock_key, region))""";

    /** What its manual recommends for PostgreSQL. */
    private static final String NO_ERROR_IF_TAKEN = " on conflict do nothing";

    static SpringJdbcLocks open(String address, Optional<Duration> lease) throws SQLException {
        HikariDataSource pool = SqlConnections.pool(address);
        DefaultLockRepository repository = new DefaultLockRepository(pool);
        repository.setTransactionManager(new DataSourceTransactionManager(pool));
        if (SqlConnections.isPostgres(address)) {
            repository.setInsertQuery(repository.getInsertQuery() + NO_ERROR_IF_TAKEN);
        }
        repository.afterPropertiesSet();
        repository.afterSingletonsInstantiated();
        repository.start();
        JdbcLockRegistry registry = lease.map(time -> new JdbcLockRegistry(repository, time))
                .orElseGet(() -> new JdbcLockRegistry(repository));
        return new SpringJdbcLocks(pool, repository, registry);
    }

    /** Makes the table. */
    public static void prepare(String address) throws SQLException {
        try (Connection connection = SqlConnections.connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute(
                    address.matches("(mysql|mariadb):.*") ? TABLE.replace("timestamp", "datetime(6)") : TABLE);
        }
    }

    @Override
    public ComparedLock lock(String name) {
        return new JavaLock(registry.obtain(name));
    }

    @Override
    public void close() {
        repository.close();
        pool.close();
    }
}
