package io.locker.benchmarks.transactions;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.spring.boot.LockerAutoConfiguration;
import java.sql.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.IntConsumer;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** The ways of a Spring context with Locker's starter. */
final class SpringBank implements AutoCloseable {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final Accounts accounts;

    @EnableTransactionManagement
    private static final class Application {}

    SpringBank(String database, String locks) {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("benchmark", Map.of("locker.at", locks)));
        context.registerBean(HikariDataSource.class, () -> SqlConnections.pool(database));
        context.registerBean(
                DataSourceTransactionManager.class,
                () -> new DataSourceTransactionManager(context.getBean(DataSource.class)));
        context.register(Application.class, LockerAutoConfiguration.class, Accounts.class);
        context.refresh();
        accounts = context.getBean(Accounts.class);
    }

    Way rowLocks() {
        return Way.repeating(accounts::underRowLocks);
    }

    Way advisoryLocks() {
        return Way.repeating(accounts::underAdvisoryLocks);
    }

    /** MariaDB's locks belong to a session, so the call keeps its connection until it has released them. */
    Way namedLocks() {
        DataSource pool = context.getBean(DataSource.class);
        return Way.repeating(ids -> {
            try (Connection connection = pool.getConnection()) {
                DataSource pinned = new SingleConnectionDataSource(connection, true);
                JdbcTemplate session = new JdbcTemplate(pinned);
                ids.forEach(id -> session.queryForList("select get_lock(?, 60)", "account/" + id));
                try {
                    new TransactionTemplate(new DataSourceTransactionManager(pinned))
                            .executeWithoutResult(_ -> new Accounts(pinned).underCallersLocks(ids));
                } finally {
                    session.queryForList("select release_all_locks()");
                }
            }
        });
    }

    /** Takes a peer's locks one after the other, around the transaction. */
    Way around(ComparedClient peer) {
        return Way.repeating(ids -> {
            Deque<ComparedLock> held = new ArrayDeque<>();
            try {
                for (int id : ids) {
                    ComparedLock lock = peer.lock("account/" + id);
                    lock.acquire();
                    held.push(lock);
                }
                accounts.underCallersLocks(ids);
            } finally {
                for (ComparedLock lock : held) {
                    lock.release();
                }
            }
        });
    }

    Way locked() {
        return oneOrAll(accounts::lockOne, accounts::lockAll);
    }

    Way guarded() {
        return oneOrAll(accounts::guardOne, accounts::guardAll);
    }

    private static Way oneOrAll(IntConsumer one, Way.Call all) {
        return Way.repeating(ids -> {
            if (ids.size() == 1) {
                one.accept(ids.getFirst());
            } else {
                all.change(ids);
            }
        });
    }

    @Override
    public void close() {
        context.close();
    }
}
