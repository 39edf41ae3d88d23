package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.LockLostException;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.ConnectionFactoryUtils;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** A guarded R2DBC transaction rolls back while one of its threads is inside the driver. */
@Tag("ci")
class R2dbcLateStatementTest {
    private static final String INSERT = "insert into entries values (1)";
    private static final String ROLLBACK = "rollback";
    private static final Mono<Void> FAILURE = Mono.error(() -> new IllegalStateException("no funds"));

    @SuppressWarnings("NullAway.Init") // set before all tests
    private static TestServer server;

    @AutoClose
    private final TestLocker locks = new TestLocker();

    @AutoClose("shutdown")
    private final ExecutorService worker = Executors.newSingleThreadExecutor();

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final JdbcTemplate jdbc = new JdbcTemplate(
            new DriverManagerDataSource("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres"));
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<Object> savepoints = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> paused = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    /** Where the thread that sends the insert stands still. */
    enum Pause {
        BEFORE_SUBSCRIPTION,
        IN_SUBSCRIPTION,
        NOWHERE
    }

    static class Ledger {
        @Locked(value = "ledger", guard = true)
        @Transactional
        public Mono<Void> mono(Mono<Void> work) {
            return work;
        }

        @Locked(value = "ledger", guard = true)
        @Transactional
        public Flux<Void> flux(Mono<Void> work) {
            return work.flux();
        }
    }

    @BeforeAll
    static void startServer() {
        server = TestServers.own(PostgresLaunchConfig.PLAIN);
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void close() {
        resumed.complete(true);
        context.close();
    }

    static Stream<Arguments> cases() {
        return Stream.of("Mono", "Flux")
                .flatMap(type -> Stream.of(false, true)
                        .flatMap(pooled -> Stream.of(
                                Arguments.of(type, pooled, Pause.BEFORE_SUBSCRIPTION, LockLostException.class),
                                Arguments.of(type, pooled, Pause.IN_SUBSCRIPTION, LockLostException.class),
                                Arguments.of(type, pooled, Pause.IN_SUBSCRIPTION, TimeoutException.class))));
    }

    @ParameterizedTest(name = "{0}, pooled={1}, {2}, {3}")
    @MethodSource("cases")
    void noStatementFollowsTheRollback(String type, boolean pooled, Pause pause, Class<? extends Exception> failure)
            throws Exception {
        Ledger ledger = start(pooled, pause);
        Mono<Void> work =
                Mono.just(1).publishOn(Schedulers.fromExecutor(worker)).flatMap(any -> insert());
        Sinks.One<Boolean> timeIsUp = Sinks.one();
        CompletableFuture<Void> call = (type.equals("Mono")
                        ? ledger.mono(work)
                        : ledger.flux(work).then())
                .timeout(timeIsUp.asMono())
                .toFuture();
        Await.get(paused);

        if (failure == TimeoutException.class) {
            timeIsUp.tryEmitValue(true);
        } else {
            locks.expireHolds();
        }
        assertThatThrownBy(() -> Await.get(call)).hasCauseInstanceOf(failure);
        if (pause == Pause.BEFORE_SUBSCRIPTION) {
            Await.until("the rollback", () -> sent.contains(ROLLBACK));
        }
        resumed.complete(true);
        Await.get(worker.submit(() -> true));
        ledger.mono(Mono.empty()).block(Await.SOON); // the next holder gets the lock and the guard's row

        assertThat(sent).endsWith(ROLLBACK);
        assertThat(sent.contains(INSERT)).isEqualTo(pause == Pause.IN_SUBSCRIPTION);
        assertThat(entries()).isZero();
    }

    /** Some drivers send a statement with parameters, and each row of a batch, only when its result is read. */
    @Test
    void aResultThatIsReadAfterTheRollbackSendsNothing() {
        Ledger ledger = start(true, Pause.NOWHERE);
        CompletableFuture<Result> unread = new CompletableFuture<>();
        Mono<Void> work = connection()
                .flatMapMany(connection -> connection
                        .createStatement("insert into entries values ($1)")
                        .bind(0, 1)
                        .execute())
                .doOnNext(unread::complete)
                .then(FAILURE);

        assertThatThrownBy(ledger.mono(work)::block).hasMessage("no funds");

        for (Publisher<?> read : List.of(
                unread.join().getRowsUpdated(),
                unread.join().filter(any -> true).map(row -> 1))) {
            assertThatThrownBy(Flux.from(read)::blockLast).isInstanceOf(CancellationException.class);
        }
        assertThat(entries()).isZero();
    }

    @Test
    void theRollbackWaitsForABatchThatNobodyHasCancelled() {
        Ledger ledger = start(true, Pause.NOWHERE);
        CompletableFuture<Long> rows = new CompletableFuture<>();
        Mono<Void> work = connection()
                .doOnNext(connection -> Flux.from(connection
                                .createStatement("insert into entries values ($1)")
                                .bind(0, 1)
                                .add()
                                .bind(0, 2)
                                .execute())
                        .concatMap(result -> Mono.fromFuture(resumed).thenMany(result.getRowsUpdated()))
                        .count()
                        .subscribe(rows::complete, rows::completeExceptionally))
                .then(FAILURE)
                .doFinally(signal -> resumed.complete(true));

        assertThatThrownBy(ledger.mono(work)::block).hasMessage("no funds");

        assertThat(rows).isCompletedWithValue(2L);
        assertThat(entries()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallbackAfterTheRollbackCanWriteWheneverItWasRegistered(boolean byCaller) {
        Ledger ledger = start(true, Pause.NOWHERE);
        Mono<Void> audit = afterCompletion(insert());
        Mono<Void> call = byCaller ? audit.then(ledger.mono(FAILURE)) : ledger.mono(audit.then(FAILURE));

        assertThatThrownBy(inTransaction(call)::block).hasMessage("no funds");

        assertThat(sent).containsExactly(ROLLBACK, INSERT);
        assertThat(entries()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStatementOfTheMethodIsRefusedWhileTheCallbacksRun(boolean byCaller) {
        Ledger ledger = start(true, Pause.NOWHERE);
        CompletableFuture<Void> late = new CompletableFuture<>();
        Mono<Void> callback = afterCompletion(Mono.fromRunnable(() -> resumed.complete(true))
                .then(Mono.fromFuture(late).onErrorComplete()));
        Mono<Void> work = Mono.deferContextual(own -> {
            Mono.fromFuture(resumed)
                    .then(insert())
                    .contextWrite(own)
                    .subscribe(null, late::completeExceptionally, () -> late.complete(null));
            return FAILURE;
        });
        Mono<Void> call = byCaller ? callback.then(ledger.mono(work)) : ledger.mono(callback.then(work));

        assertThatThrownBy(inTransaction(call)::block).hasMessage("no funds");

        assertThat(late).isCompletedExceptionally();
        assertThat(sent).containsExactly(ROLLBACK);
    }

    private Mono<Void> inTransaction(Mono<Void> work) {
        return TransactionalOperator.create(context.getBean(R2dbcTransactionManager.class))
                .transactional(work);
    }

    private Mono<Connection> connection() {
        return ConnectionFactoryUtils.getConnection(context.getBean(ConnectionFactory.class));
    }

    private static Mono<Void> afterCompletion(Mono<Void> callback) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(transaction -> transaction.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public Mono<Void> afterCompletion(int status) {
                        return callback;
                    }
                }))
                .then();
    }

    @Test
    void aCallbackAfterTheCommitCanStillWrite() {
        Ledger ledger = start(true, Pause.NOWHERE);
        TransactionSynchronization callback = new TransactionSynchronization() {
            @Override
            public Mono<Void> afterCommit() {
                return insert();
            }
        };

        ledger.mono(TransactionSynchronizationManager.forCurrentTransaction()
                        .doOnNext(transaction -> transaction.registerSynchronization(callback))
                        .then(insert()))
                .block(Await.SOON);

        assertThat(sent).containsExactly(INSERT, INSERT);
    }

    @Test
    void theConnectionOfAGuardedTransactionEqualsItself() {
        Ledger ledger = start(true, Pause.NOWHERE);
        List<Connection> used = new CopyOnWriteArrayList<>();
        Mono<Void> use = ConnectionFactoryUtils.getConnection(context.getBean(ConnectionFactory.class))
                .doOnNext(used::add)
                .then();

        ledger.mono(use.then(use)).block(Await.SOON);

        assertThat(used.get(0).equals(used.get(1))).isTrue();
    }

    /** MySQL and MariaDB forget a savepoint when another gets its name. */
    @Test
    void savepointsBeforeAndAfterTheGuardHaveDifferentNames() {
        Ledger ledger = start(true, Pause.NOWHERE);
        TransactionalOperator nested = TransactionalOperator.create(
                context.getBean(R2dbcTransactionManager.class),
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NESTED));

        insert().as(nested::transactional)
                .as(ledger::mono)
                .as(nested::transactional)
                .as(nested::transactional)
                .block(Await.SOON);

        assertThat(savepoints).hasSize(2).doesNotHaveDuplicates();
        assertThat(entries()).isEqualTo(1);
    }

    private Mono<Void> insert() {
        return DatabaseClient.create(context.getBean(ConnectionFactory.class))
                .sql(INSERT)
                .then();
    }

    private int entries() {
        return Objects.requireNonNull(jdbc.queryForObject("select count(*) from entries", Integer.class));
    }

    private Ledger start(boolean pooled, Pause pause) {
        jdbc.execute("drop table if exists entries, locker_guard; create table entries (n int)");
        ConnectionFactory driver = new ObservedDriver(pause);
        ConnectionFactory connections = pooled
                ? new ConnectionPool(ConnectionPoolConfiguration.builder(driver)
                        .initialSize(1)
                        .maxSize(1)
                        .maxAcquireTime(Duration.ofMinutes(1))
                        .build())
                : driver;
        context.registerBean(
                ConnectionFactory.class, () -> connections, bean -> bean.setDestroyMethodName(pooled ? "dispose" : ""));
        context.registerBean(R2dbcTransactionManager.class, () -> new R2dbcTransactionManager(connections));
        context.registerBean(Locker.class, locks::locker, bean -> bean.setDestroyMethodName(""));
        context.register(R2dbcGuardTest.Transactions.class, Ledger.class, LockerAutoConfiguration.class);
        context.refresh();
        return context.getBean(Ledger.class);
    }

    /** PostgreSQL's driver, which notes the inserts, rollbacks and savepoints that it gets, and pauses at an insert. */
    private final class ObservedDriver implements ConnectionFactory {
        private final ConnectionFactory driver =
                ConnectionFactories.get("r2dbc:postgresql://postgres@127.0.0.1:" + server.port() + "/postgres");
        private final Pause pause;

        ObservedDriver(Pause pause) {
            this.pause = pause;
        }

        @Override
        public ConnectionFactoryMetadata getMetadata() {
            return driver.getMetadata();
        }

        @Override
        public Mono<Connection> create() {
            return Mono.from(driver.create()).map(this::observed);
        }

        private Connection observed(Connection connection) {
            return proxy(Connection.class, connection, call -> {
                if (call.getMethod().getName().equals("rollbackTransaction")) {
                    return noted(ROLLBACK, connection.rollbackTransaction());
                }
                if (call.getMethod().getName().equals("createSavepoint")) {
                    savepoints.addAll(List.of(call.getArguments()));
                }
                return List.of(call.getArguments()).contains(INSERT)
                        ? pausing(connection.createStatement(INSERT))
                        : call.proceed();
            });
        }

        private Statement pausing(Statement statement) {
            return proxy(Statement.class, statement, call -> {
                if (!call.getMethod().getName().equals("execute")) {
                    return call.proceed();
                }
                reach(Pause.BEFORE_SUBSCRIPTION);
                return Flux.defer(() -> {
                    reach(Pause.IN_SUBSCRIPTION);
                    return noted(INSERT, statement.execute());
                });
            });
        }

        private void reach(Pause place) {
            if (place == pause) {
                paused.complete(true);
                resumed.join();
            }
        }

        private <T> Flux<T> noted(String what, Publisher<T> request) {
            return Flux.from(request).doFirst(() -> sent.add(what));
        }

        private static <T> T proxy(Class<T> type, T target, MethodInterceptor interceptor) {
            ProxyFactory proxies = new ProxyFactory(type, interceptor);
            proxies.setTarget(target);
            return type.cast(proxies.getProxy());
        }
    }
}
