package io.locker.jdbc.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Heartbeats on an application's pool whose idle connections carry nothing any more, while new ones work. */
@Tag("slow")
final class PooledSilentDropTest {
    private static final int DEAD = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final OpenRequest REQUEST =
            new OpenRequest(BackendUri.parse("jdbc:DataSource:"), TIMEOUT, TimeSource.system());

    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

    @Test
    void fewHeartbeatsTimeOutOnAPoolOfDeadConnections() throws SQLException {
        try (TestDatabase database = TestDatabase.postgres();
                FaultProxy proxy = new FaultProxy(
                        TestServers.shared(PostgresLaunchConfig.PLAIN).port())) {
            String url = "jdbc:postgresql://127.0.0.1:" + proxy.port() + "/postgres?user=postgres";
            for (int i = 0; i < DEAD; i++) {
                idle.push(DriverManager.getConnection(url));
            }
            DataSource pool = poolOf(url);
            try (VersionedStore store = database.options().openStore(pool, REQUEST)) {
                proxy.dropSilently();

                int failures = 0;
                while (failures < DEAD && !beats(store, "s" + failures)) {
                    failures++;
                }

                assertThat(failures).isBetween(1, DEAD / 3);
            } finally {
                proxy.cut();
            }
        }
    }

    /** Returns a pool that validates nothing, and discards a connection only when that has failed. */
    private DataSource poolOf(String url) {
        return proxy(DataSource.class, (pool, method, arguments) -> {
            if (!method.getName().equals("getConnection")) {
                return method.invoke(TestDataSources.of(url), arguments);
            }
            Connection spare = idle.poll();
            return lend(spare != null ? spare : DriverManager.getConnection(url));
        });
    }

    private Connection lend(Connection physical) {
        return proxy(Connection.class, (loan, method, arguments) -> {
            if (method.getName().equals("close")) {
                return !physical.isClosed() && idle.offerFirst(physical);
            }
            try {
                return method.invoke(physical, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static boolean beats(VersionedStore store, String key) {
        return catchThrowable(() -> store.put(new Put(key, null, "alive", Set.of()), TIMEOUT)) == null;
    }
}
