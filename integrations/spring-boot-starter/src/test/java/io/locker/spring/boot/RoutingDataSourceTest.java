package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The locale of a thread stands for its tenant. */
@Tag("ci")
class RoutingDataSourceTest {
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withPropertyValues("locker.use=data-source", "locker.lease=1h", "locker.request-timeout=5m")
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    @AfterEach
    void leaveTenant() {
        LocaleContextHolder.resetLocaleContext();
    }

    /** Threads that this one starts inherit the tenant. */
    private static void enterTenant() {
        LocaleContextHolder.setLocale(Locale.CANADA, true);
    }

    private static @Nullable String currentTenant() {
        return LocaleContextHolder.getLocaleContext() == null ? null : "tenant";
    }

    private static DataSource router(Supplier<@Nullable String> key, DataSource tenant, @Nullable DataSource main) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return key.get();
            }
        };
        router.setTargetDataSources(Map.of("tenant", tenant));
        if (main != null) {
            router.setDefaultTargetDataSource(main);
        }
        router.afterPropertiesSet();
        return router;
    }

    private static DataSource h2(String database) {
        return new DriverManagerDataSource("jdbc:h2:mem:" + database);
    }

    private static DataSource postgres(TestServer server, String database) {
        return new DriverManagerDataSource(
                "jdbc:postgresql://127.0.0.1:" + server.port() + '/' + database + "?user=postgres");
    }

    @Test
    @Tag("slow")
    void aLockTakenWithoutATenantExcludesCallersWithATenant() {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            DataSource main = postgres(server, "postgres");
            new JdbcTemplate(main).execute("create database tenant");
            DataSource tenant = postgres(server, "tenant");
            runner.withBean(DataSource.class, () -> tenant).run(createsTables -> {});
            ApplicationContextRunner instance = runner.withBean(
                    DataSource.class,
                    () -> new LazyConnectionDataSourceProxy(
                            router(RoutingDataSourceTest::currentTenant, tenant, main)));

            instance.run(one -> instance.run(other -> {
                try (Hold hold = one.getBean(Locker.class).lock("a").acquire()) {
                    enterTenant();
                    assertThat(other.getBean(Locker.class).lock("a").tryAcquire())
                            .isEmpty();
                    assertThat(hold.isValid()).isTrue();
                }
            }));
        }
    }

    private static String loginOf(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.getMetaData().getUserName() + '@' + connection.getCatalog();
        }
    }

    @Test
    void theCallersTenantDoesNotChooseTheDatabase() throws SQLException {
        DataSource router = router(RoutingDataSourceTest::currentTenant, h2("a_tenant"), h2("a_main"));
        DataSource lazy = new LazyConnectionDataSourceProxy(router);
        enterTenant();

        for (DataSource source : new DataSource[] {router, lazy, new TransactionAwareDataSourceProxy(lazy)}) {
            assertThat(loginOf(source)).isEqualTo("@A_TENANT");
            assertThat(loginOf(ContextFreeDataSource.ifRouting(source))).isEqualTo("@A_MAIN");
        }
    }

    @Test
    void locksKeepTheWrappersLoginAndFollowAFailover() throws SQLException {
        AtomicReference<String> active = new AtomicReference<>("main");
        UserCredentialsDataSourceAdapter wrapper = new UserCredentialsDataSourceAdapter();
        wrapper.setTargetDataSource(router(active::get, h2("b_standby"), h2("b_main")));
        wrapper.setUsername("shop");
        wrapper.setPassword("");
        DataSource locks = ContextFreeDataSource.ifRouting(wrapper);

        assertThat(loginOf(locks)).isEqualTo("SHOP@B_MAIN");
        active.set("tenant");
        assertThat(loginOf(locks)).isEqualTo("SHOP@B_STANDBY");
    }

    @Test
    void locksUseTheDefaultTargetOfARouterThatRequiresATenant() throws SQLException {
        DataSource router = router(() -> Objects.requireNonNull(currentTenant()), h2("c_tenant"), h2("c_main"));
        enterTenant();

        assertThat(loginOf(ContextFreeDataSource.ifRouting(router))).isEqualTo("@C_MAIN");
    }

    @Test
    void aFailureOfTheDatabaseStaysAnSqlException() {
        DataSource locks = ContextFreeDataSource.ifRouting(router(() -> "tenant", h2("missing;IFEXISTS=TRUE"), null));

        assertThatThrownBy(() -> loginOf(locks)).isInstanceOf(SQLException.class);
    }

    @Test
    void aDataSourceThatDoesNotRouteIsUsedAsItIs() {
        DataSource plain = new TransactionAwareDataSourceProxy(h2("plain"));

        assertThat(ContextFreeDataSource.ifRouting(plain)).isSameAs(plain);
    }

    @Test
    void aRouterWithoutATargetForLocksStopsTheStart() {
        runner.withBean(DataSource.class, () -> router(RoutingDataSourceTest::currentTenant, h2("tenant"), null))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("a default target"));
    }
}
