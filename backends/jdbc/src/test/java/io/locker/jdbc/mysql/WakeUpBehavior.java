package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.mysql.WakeUpTable.WakeUp;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Waiting for wake-ups at the server, on both servers: what a wake-up carries, and what a turn costs. */
abstract class WakeUpBehavior {
    private static final LockName NAME = new LockName("a");
    private static final String SESSION = "waiter";
    private static final WakeUp WITHOUT_RECORD = new WakeUp(SESSION, NAME.value(), null);

    /** The requests of all clients except {@link #other}. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private final MysqlTestSchema schema;
    private final StoreBackend other;
    private final MysqlRequestSender sender;
    private final WakeUpTable table;

    WakeUpBehavior(ServerLaunchConfig kind) {
        schema = MysqlTestSchema.on(TestServers.shared(kind));
        other = schema.openWithQuietPeriod(Duration.ZERO);
        schema.run("insert into locker_session values ('" + SESSION + "', 1, " + Long.MAX_VALUE + ", '')");
        sender = new MysqlRequestSender(pool(4), new MysqlErrors("test"), Await.EVENTUALLY);
        table = new WakeUpTable(sender, preparedWithoutUpgrade());
    }

    @AfterEach
    void close() {
        sender.close();
        other.close();
        schema.close();
    }

    private MysqlSchema preparedWithoutUpgrade() {
        MysqlSchema installed = new MysqlSchema(sender, "locker", new Policy(true, Duration.ofDays(1)));
        installed.prepare();
        return installed;
    }

    private ConnectionPool pool(int connections) {
        MysqlConnector connector = new MysqlConnector(new MysqlAddress(BackendUri.parse(schema.address()), null));
        ConnectionOpener opener = deadline -> {
            ConnectionOpener.Opened next = connector.open(deadline);
            return new ConnectionOpener.Opened(recording(next.connection()), next.host());
        };
        return new ConnectionPool(opener, new MysqlDialect(), connections);
    }

    private Connection recording(Connection connection) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("prepareStatement")) {
                requests.add((String) arguments[0]);
            }
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (Connection)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class}, handler);
    }

    private LockRecord write(LockName name, long expected, String... wake) {
        return other.compareAndSet(new Swap(name, expected, "held \u20ac " + name.value(), Taken.NOTHING, Set.of(wake)))
                .record();
    }

    @Test
    void oneRequestReturnsEachNewWakeUpWithTheRecordOfItsSwap() {
        other.post(NAME, List.of("first", "second \u00e4", "third"), Set.of());
        LockRecord awaited = write(NAME, 0, SESSION);
        LockRecord alone = write(new LockName("b"), 0, SESSION);
        requests.clear();

        assertThat(table.await(SESSION, 0))
                .containsExactlyInAnyOrder(new WakeUp(SESSION, "a", awaited), new WakeUp(SESSION, "b", alone));

        assertThat(requests).hasSize(1);
        assertThat(table.await(SESSION, 0)).isEmpty();
        assertThat(table.read(List.of(SESSION))).isEmpty();
    }

    @Test
    void aWakeUpOfAPostOrOfAnOverwrittenSwapCarriesNoRecord() {
        write(NAME, write(NAME, 0, SESSION).revision());
        assertThat(table.await(SESSION, 0)).containsExactly(WITHOUT_RECORD);

        other.post(NAME, List.of("request"), Set.of(SESSION));
        assertThat(table.await(SESSION, 0)).containsExactly(WITHOUT_RECORD);
    }

    @Test
    void aWaitEndsWithAWakeUpThatArrivesDuringIt() throws Exception {
        CompletableFuture<List<String>> ids = CompletableFuture.supplyAsync(
                () -> schema.run("call locker_wait('" + SESSION + "', '', 0, 600000000, 1)"),
                task -> new Thread(task).start());
        Await.until(
                "the server pauses",
                () -> !schema.run("select id from information_schema.processlist"
                                + " where db = database() and state = 'User sleep'")
                        .isEmpty());

        long revision = write(NAME, 0, SESSION).revision();

        assertThat(Await.get(ids)).containsExactly(Long.toString(revision));
    }

    @Test
    void withoutTheProcedureAClientPollsAndKeepsItsBatches() {
        schema.run("drop procedure locker_wait");
        write(NAME, 0, SESSION);

        assertThat(table.await(SESSION, 0)).containsExactly(WITHOUT_RECORD);
        assertThat(table.canAwait()).isFalse();
        OptionalProcedures ofNewClient = preparedWithoutUpgrade().optional();
        assertThat(ofNewClient.canWait()).isFalse();
        assertThat(ofNewClient.canSwap()).isTrue();

        schema.openWithQuietPeriod(Duration.ZERO).close();
        assertThat(preparedWithoutUpgrade().optional().canWait()).isTrue();
    }

    /** A slow turn also has polls, so the cheapest one counts. */
    @Test
    void aHandOverTakesAtMostSixRequestsAndNoRead() {
        try (Locker holder = Locker.open(schema.address(), PATIENT);
                Locker waiter = client(4)) {
            Await.until("a turn is that cheap", () -> {
                List<String> turn = requestsOfTurn(holder, waiter);
                return turn.size() <= 6 && turn.stream().noneMatch(sql -> sql.contains("locker_read"));
            });
        }
    }

    @Test
    void aClientNeverBlocksItsOnlyConnectionToAwaitAWakeUp() {
        try (Locker holder = Locker.open(schema.address(), PATIENT);
                Locker waiter = client(1)) {
            assertThat(requestsOfTurn(holder, waiter)).isNotEmpty().noneMatch(sql -> sql.contains("locker_wait"));
        }
    }

    private Locker client(int connections) {
        return Locker.using(MysqlBackend.open(pool(connections), MysqlOptions.defaults(), "test", Await.SOON), PATIENT);
    }

    private List<String> requestsOfTurn(Locker holder, Locker waiter) {
        try (Hold first = holder.lock(NAME.value()).acquire()) {
            requests.clear();
            var next = waiter.lock(NAME.value()).acquireAsync();
            Await.until("the waiter has posted", () -> !other.read(NAME).inbox().isEmpty());
            first.release();
            Await.get(next).close();
            return List.copyOf(requests);
        } catch (Exception e) {
            throw new AssertionError("The turn failed.", e);
        }
    }
}
