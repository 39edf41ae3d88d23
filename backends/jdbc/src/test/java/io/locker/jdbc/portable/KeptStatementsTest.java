package io.locker.jdbc.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServers;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prepared statements stay open on Locker's own connections, and each still returns only its own result. */
final class KeptStatementsTest {
    private static TestDatabase database(String product) {
        return switch (product) {
            case "h2" -> TestDatabase.h2();
            case "hsqldb" -> TestDatabase.hsqldb();
            default -> TestDatabase.derby();
        };
    }

    private static FaultProxy proxyToH2() {
        return new FaultProxy(TestServers.shared(new H2LaunchConfig()).port());
    }

    private static TestDatabase behind(FaultProxy proxy) {
        return TestDatabase.at(new H2LaunchConfig().url(proxy.port()));
    }

    private static Optional<String> put(VersionedStore store, String key, @Nullable String version, String value) {
        return store.put(new Put(key, version, value, Set.of()), Await.SOON);
    }

    private static Optional<String> valueOf(VersionedStore store, String key) {
        return store.get(key, Await.SOON).map(Item::value);
    }

    /** Uses each statement of the store with several keys, and leaves the table as it was. */
    private static void assertEachResultIsItsOwn(VersionedStore store) {
        for (String key : List.of("lx", "ly")) {
            assertThat(valueOf(store, key)).isEmpty();
            String first = put(store, key, null, "first").orElseThrow();
            assertThat(put(store, key, null, "duplicate")).isEmpty();
            String second = put(store, key, first, key).orElseThrow();
            assertThat(put(store, key, first, "stale")).isEmpty();
            assertThat(store.delete(key, first, Await.SOON)).isFalse();
            assertThat(store.get(key, Await.SOON)).contains(new Item(key, key, second));
        }
        assertThat(store.list("l", "lw", 1, Await.SOON)).extracting(Item::key).containsExactly("lx");
        List<Item> both = store.list("l", "lw", 5, Await.SOON);
        assertThat(both).extracting(Item::key).containsExactly("lx", "ly");
        assertThat(both).allMatch(item -> store.delete(item.key(), item.version(), Await.SOON));
    }

    /** The cheapest cycle counts, because a heartbeat, a request for the time or a pause adds to any other. */
    @Tag("ci")
    @Test
    void aCycleOnAnH2ServerTakesOneRoundTripForEachStatement() {
        try (FaultProxy proxy = proxyToH2();
                Locker locker = Locker.open(
                        behind(proxy).address(),
                        LockerOptions.defaults().withRequestTimeout(Await.SOON).withKeptLocks(false))) {
            List<Long> newName = new ArrayList<>();
            List<Long> recentName = new ArrayList<>();
            for (int name = 0; name < 20; name++) {
                for (List<Long> counts : List.of(newName, recentName)) {
                    long before = proxy.roundTrips();
                    locker.lock("order/" + name).tryAcquire().orElseThrow().release();
                    counts.add(proxy.roundTrips() - before);
                }
            }

            assertThat(Collections.min(newName)).isEqualTo(4);
            assertThat(Collections.min(recentName)).isEqualTo(2);
        }
    }

    @Tag("ci")
    @Test
    void aLateResponseDoesNotPassForThatOfTheNextStatement() {
        try (FaultProxy proxy = proxyToH2();
                VersionedStore store = behind(proxy).connect(TimeSource.system())) {
            assertThat(put(store, "la", null, "a")).isPresent();
            assertEachResultIsItsOwn(store);

            proxy.block(FaultProxy.Direction.REPLIES);
            assertThatThrownBy(() -> store.get("la", Duration.ofMillis(200)))
                    .isInstanceOf(BackendUnavailableException.class);
            proxy.thaw();

            assertEachResultIsItsOwn(store);
        }
    }

    @Tag("ci")
    @Test
    void aNewConnectionPreparesItsOwnStatements() {
        try (FaultProxy proxy = proxyToH2();
                VersionedStore store = behind(proxy).connect(TimeSource.system())) {
            assertEachResultIsItsOwn(store);

            proxy.reset();

            assertEachResultIsItsOwn(store);
            assertThat(proxy.connections()).isGreaterThan(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "hsqldb", "derby"})
    void theStatementsFollowATableThatIsCreatedAgain(String product) {
        try (TestDatabase database = database(product);
                VersionedStore store = database.connect(TimeSource.system())) {
            String version = put(store, "la", null, "old").orElseThrow();
            assertEachResultIsItsOwn(store);
            assertThat(valueOf(store, "la")).contains("old");

            database.run("drop table " + database.prefix() + "_item", definition(database, product));

            assertThat(valueOf(store, "la")).isEmpty();
            assertThat(put(store, "la", version, "new")).isEmpty();
            assertEachResultIsItsOwn(store);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "hsqldb", "derby"})
    void aKeptStatementReportsAMissingTableAsSuch(String product) {
        try (TestDatabase database = database(product);
                VersionedStore store = database.connect(TimeSource.system())) {
            assertEachResultIsItsOwn(store);

            database.run("drop table " + database.prefix() + "_item");

            assertThatThrownBy(() -> put(store, "la", "version", "new"))
                    .isInstanceOfSatisfying(LockException.class, failure -> {
                        assertThat(failure.effect()).isEqualTo(LockException.Effect.NOTHING_CHANGED);
                        assertThat(SqlErrors.isCausedBy(failure, SqlFailure.NO_TABLE))
                                .isTrue();
                    });
            database.run(definition(database, product));
            assertEachResultIsItsOwn(store);
        }
    }

    private static String definition(TestDatabase database, String product) {
        return ItemTable.definition(SqlProduct.valueOf(product.toUpperCase(Locale.ROOT)), database.prefix());
    }

    @Test
    void noStatementStaysOpenOnABorrowedConnection() {
        Queue<PreparedStatement> prepared = new ConcurrentLinkedQueue<>();
        try (TestDatabase database = TestDatabase.h2()) {
            DataSource pool =
                    TestDataSources.of(() -> recording(database.dataSource().getConnection(), prepared));
            try (VersionedStore store = database.options().openStore(pool, TestDatabase.request(database.url()))) {
                assertEachResultIsItsOwn(store);

                assertThat(prepared)
                        .isNotEmpty()
                        .allSatisfy(
                                statement -> assertThat(statement.isClosed()).isTrue());
            }
        }
    }

    /** Returns a view of a connection, as a pool does, that adds each statement to a queue. */
    private static Connection recording(Connection connection, Queue<PreparedStatement> prepared) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                    try {
                        Object result = method.invoke(connection, arguments);
                        if (result instanceof PreparedStatement statement) {
                            prepared.add(statement);
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
