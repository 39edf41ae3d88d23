package io.locker.jdbc.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.internal.provider.BackendProviderLookup;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestDataSources;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** However clients reach a database, those that start share one store. */
abstract class OneSetOfLocks {
    static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    final String prefix = "locker_choice_" + ProcessHandle.current().pid() + "_" + NUMBERS.incrementAndGet();

    @BeforeAll
    static void registerTheDriver() throws SQLException {
        DriverManager.registerDriver(new OtherDriver());
    }

    /** Returns the native store's address, with the prefix as a parameter. */
    abstract String address();

    abstract StoreBackend openNative(String jdbcUrl);

    /** Moves the portable table into the native store's schema, and returns the parameter that leads a client there. */
    abstract String moveBesideNativeStore() throws SQLException;

    /** Returns a JDBC URL without its scheme. */
    final String url() {
        URI uri = URI.create(address());
        return uri.getScheme().replace("mysql", "mariadb") + "://" + uri.getHost() + ":" + uri.getPort() + uri.getPath()
                + "?user=" + uri.getUserInfo().replaceFirst(":", "&password=");
    }

    final String portable() {
        return address() + "&store=portable";
    }

    final String through(String driver) {
        return "jdbc:" + driver + ":" + url() + "&locker.prefix=" + prefix;
    }

    final void run(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:" + url());
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql.replace("PREFIX", prefix));
            }
        }
    }

    static void assertShareLocks(String first, String second) {
        try (Locker one = Locker.open(first, PATIENT);
                Locker other = Locker.open(second, PATIENT)) {
            Hold hold = one.lock("job").tryAcquire().orElseThrow();
            assertThat(other.lock("job").tryAcquire()).isEmpty();
            hold.close();
            try (Hold next = other.lock("job").tryAcquire().orElseThrow()) {
                assertThat(next.token()).isGreaterThan(hold.token());
            }
        }
    }

    static void assertRefused(String address, String reason) {
        assertThatThrownBy(() -> Locker.open(address, PATIENT).close())
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
        assertThat(examine(address))
                .anyMatch(result -> result.status() == Checkup.Status.FINDING
                        && result.detail().contains(reason));
    }

    static List<Checkup.Result> examine(String address) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        BackendProviderLookup.forScheme(BackendUri.parse(address)).examine(request(address), checkup);
        return checkup.results();
    }

    private static OpenRequest request(String address) {
        return new OpenRequest(BackendUri.parse(address), Await.SOON, TimeSource.system());
    }

    private JdbcOptions portableOptions() {
        return JdbcOptions.defaults().withPrefix(prefix);
    }

    @Test
    final void anotherVendorsDriverSharesTheSameLocks() {
        assertShareLocks(through("other"), address());
        assertShareLocks(address(), through("other"));

        assertThat(examine(through("other"))).isNotEmpty().noneMatch(result -> result.check() == Check.EXCLUSION);
        assertRefused(portable(), "in the native store");
        assertRefused(through("other") + "&locker.store=portable", "in the native store");
        assertThatThrownBy(() -> portableOptions().open(TestDataSources.of("jdbc:" + url()), Await.SOON))
                .hasMessageContaining("in the native store");
    }

    @Test
    final void aPortableTableStaysInUseWhileItsClientsAreIdle() {
        portableOptions().open(TestDataSources.of("jdbc:" + url()), Await.SOON).close();

        assertRefused(address(), "in the portable store");
        assertThatThrownBy(() -> openNative("jdbc:" + url())).hasCauseInstanceOf(OtherStore.class);
        assertShareLocks(through("other"), portable());
    }

    @Test
    final void aSplitDatabaseCanOnlyBeInspectedUntilOneStoreIsGone() throws SQLException {
        Locker.open(portable(), PATIENT).close();
        run("alter table PREFIX_item rename to PREFIX_hidden");
        Locker.open(address(), PATIENT).close();
        run("alter table PREFIX_hidden rename to PREFIX_item");

        String there = moveBesideNativeStore();

        for (String address : List.of(address(), portable() + there, through("other"))) {
            assertRefused(address, "a native and a portable store");
            BackendProviderLookup.forScheme(BackendUri.parse(address))
                    .openExisting(request(address))
                    .close();
        }

        run("delete from " + (there.isEmpty() ? "" : "PREFIX.") + "PREFIX_item");
        assertRefused(portable() + there, "in the native store");
        assertShareLocks(address(), through("other"));
    }

    @Test
    final void unrelatedTablesDoNotAffectTheChoiceOfStore() throws SQLException {
        run("create table PREFIX_item (parcel int)", "insert into PREFIX_item values (1)");
        Locker.open(portable().replace("=" + prefix, "=" + prefix + "_b"), PATIENT)
                .close();

        assertShareLocks(address(), through("other"));
    }

    @Test
    final void aServerWithoutTheNativeFunctionsCanUseThePortableStore() {
        assertThatThrownBy(() ->
                        open(StoreKind.NATIVE, target(OtherDriver.LOOKALIKE)).close())
                .hasMessageContainingAll("lacks functions", "store=portable")
                .hasCauseInstanceOf(OtherStore.class);
        assertShareLocks(through("lookalike"), portable());
    }

    @Test
    final void aParameterThatWouldBeIgnoredIsRefused() {
        for (String address : List.of(
                address() + "&store=protable",
                portable() + "&lookAgain=1s",
                through("other").replace("locker.prefix", "prefix"))) {
            assertThatThrownBy(() -> Locker.open(address, PATIENT).close())
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** Both clients have found an empty database, and send their first table together. */
    @RepeatedTest(3)
    final void onlyOneOfANativeAndAPortableStoreIsCreatedInARace() throws Exception {
        CyclicBarrier together = new CyclicBarrier(2);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            Future<Boolean> nativeStarts = threads.submit(() -> starts(StoreKind.NATIVE, together));
            Future<Boolean> portableStarts = threads.submit(() -> starts(StoreKind.PORTABLE, together));

            assertThat(nativeStarts.get()).isNotEqualTo(portableStarts.get());
            assertShareLocks(nativeStarts.get() ? address() : portable(), through("other"));
        } finally {
            threads.shutdownNow();
        }
    }

    private boolean starts(StoreKind kind, CyclicBarrier together) {
        AtomicBoolean waited = new AtomicBoolean();
        SqlTarget target = target(sql -> {
            if (sql.matches("(?s).*(create table|get_lock\\('locker store).*") && !waited.getAndSet(true)) {
                together.await(Await.SOON.toSeconds(), TimeUnit.SECONDS);
            }
            return sql;
        });
        try {
            open(kind, target).close();
            return true;
        } catch (BackendUnavailableException e) {
            assertThat(e).hasMessageContaining("would not exclude");
            return false;
        }
    }

    @Test
    final void thePortableStoreNeedsNoAdvisoryLocks() {
        open(StoreKind.PORTABLE, target(sql -> sql.replaceAll("pg_advisory_xact_lock|get_lock", "missing")))
                .close();

        assertRefused(address(), "in the portable store");
    }

    /** The isolation level would hide a table that another client creates while this one waits. */
    private SqlTarget target(OtherDriver.Filter filter) {
        ConnectionOpener opener = deadline -> {
            Connection real = DriverManager.getConnection("jdbc:" + url());
            real.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            return new ConnectionOpener.Opened(OtherDriver.filtered(real, filter), "");
        };
        return new SqlTarget(opener, prefix, 1, request(address()));
    }

    private StoreBackend open(StoreKind kind, SqlTarget target) {
        if (kind == StoreKind.PORTABLE) {
            return SqlStoreProvider.of("jdbc").openStore(target, Policy.INSTALL);
        }
        return url().startsWith("mariadb")
                ? SqlStoreProvider.of("mysql").openStore(target, Policy.INSTALL)
                : SqlStoreProvider.of("postgresql").openStore(target, Policy.INSTALL);
    }
}
