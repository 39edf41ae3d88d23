package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.baomidou.mybatisplus.annotation.TableId;
import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.core.toolkit.GlobalConfigUtils;
import com.baomidou.mybatisplus.extension.plugins.MybatisPlusInterceptor;
import com.baomidou.mybatisplus.spring.MybatisSqlSessionFactoryBean;
import io.locker.api.Hold;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Many;
import org.apache.ibatis.annotations.One;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Result;
import org.apache.ibatis.annotations.ResultMap;
import org.apache.ibatis.annotations.Results;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.reflection.ReflectorFactory;
import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.ResultHandler;
import org.apache.ibatis.session.SqlSessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Bean;
import org.springframework.core.OverridingClassLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockServletContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import reactor.core.publisher.Mono;

/** What a locked method reads through a session of MyBatis that is older than its lock. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LockedMyBatisTest {
    private final GenericWebApplicationContext context = new GenericWebApplicationContext(new MockServletContext());
    private final DataSource database;
    private final SqlSessionFactory sessions;
    private final Items items;
    private final Stock stock;
    private final TransactionTemplate transaction;

    interface Items {
        @Select("select amount from item where id = 1")
        int amount();

        @Update("insert into item values (#{id}, 0)")
        void add(@Param("id") int id);
    }

    static class Shelf {
        List<Box> boxes = List.of();
    }

    static class Box {
        int id;

        @Nullable
        Shelf shelf;
    }

    /** A box has a shelf, which has boxes. */
    interface Boxes {
        @Select("select id from item where id = #{id}")
        @Results(
                id = "box",
                value = {
                    @Result(property = "id", column = "id"),
                    @Result(property = "shelf", column = "id", one = @One(select = "shelf"))
                })
        List<Box> on(int id);

        @Select("select id from item where id = #{id}")
        @Results(@Result(property = "boxes", column = "id", many = @Many(select = "on")))
        Shelf shelf(int id);

        @Select("select id from item")
        @ResultMap("box")
        void each(ResultHandler<Box> handler);
    }

    @TableName("item")
    static class Item {
        @TableId
        int id;

        int amount;
    }

    interface PlusItems extends BaseMapper<Item> {}

    @EnableWebMvc
    @EnableTransactionManagement
    static class Application {
        @Bean
        static DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        }

        @Bean
        static DataSourceTransactionManager transactionManager(DataSource dataSource) {
            return new DataSourceTransactionManager(dataSource);
        }
    }

    static class Stock {
        @Locked("item")
        public <T> T plain(Supplier<T> work) {
            return work.get();
        }

        @Locked(value = "item", guard = true)
        @Transactional
        public <T> T guarded(Supplier<T> work) {
            return work.get();
        }

        @Locked("box/#{#p0}")
        public <T> T named(int id, Supplier<T> work) {
            return work.get();
        }

        @Locked(value = "other", refresh = false)
        public <T> T underOtherLock(Supplier<T> work) {
            return work.get();
        }

        @Locked("item")
        public <T> CompletableFuture<T> future(Supplier<T> work) {
            return CompletableFuture.completedFuture(work.get());
        }

        @Locked("item")
        public <T> Mono<T> reactive(Supplier<T> work) {
            return Mono.fromSupplier(work);
        }
    }

    static class Job {
        private Supplier<Integer> work = () -> -1;

        public void setWork(Supplier<Integer> work) {
            this.work = work;
        }

        @LockedJob("count")
        @Scheduled(cron = "@daily")
        public int run() {
            return work.get();
        }
    }

    @RestController
    static class Handlers {
        @ModelAttribute("bound")
        public String bind(@RequestAttribute Supplier<Integer> binding) {
            return String.valueOf(binding.get());
        }

        @PostMapping("/plain")
        @Locked("item")
        public String plain(@ModelAttribute("bound") String bound) {
            return bound;
        }

        @PostMapping("/guarded")
        @Locked(value = "item", guard = true)
        @Transactional
        public String guarded(@RequestAttribute Items items) {
            return String.valueOf(items.amount());
        }
    }

    LockedMyBatisTest() throws Exception {
        new AnnotatedBeanDefinitionReader(context)
                .register(
                        TestLockerConfiguration.class,
                        Application.class,
                        Stock.class,
                        Job.class,
                        Handlers.class,
                        LockerAutoConfiguration.class);
        context.refresh();
        database = context.getBean(DataSource.class);
        new JdbcTemplate(database).execute("create table item(id int primary key, amount int)");
        sessions = newSessionFactory();
        items = new SqlSessionTemplate(sessions).getMapper(Items.class);
        stock = context.getBean(Stock.class);
        transaction = new TransactionTemplate(context.getBean(DataSourceTransactionManager.class));
    }

    private SqlSessionFactory newSessionFactory() throws Exception {
        SqlSessionFactoryBean bean = new SqlSessionFactoryBean();
        bean.setDataSource(database);
        SqlSessionFactory factory = Objects.requireNonNull(bean.getObject());
        factory.getConfiguration().addMapper(Items.class);
        return factory;
    }

    @BeforeEach
    void oneItem() {
        new JdbcTemplate(database).execute("delete from item; insert into item values (1, 0)");
    }

    @AfterAll
    void close() {
        context.close();
    }

    /** Adds one on another connection, as another holder would. */
    private void addOneElsewhere() {
        CompletableFuture.runAsync(() -> new JdbcTemplate(database).update("update item set amount = amount + 1"))
                .join();
    }

    /** Leaves a value in the session's cache that is one less than the database's. */
    private int outdate(Supplier<Integer> read) {
        int cached = read.get();
        addOneElsewhere();
        assertThat(read.get()).isEqualTo(cached);
        return cached;
    }

    private void inTransactionWithOutdatedCache(Runnable work) {
        transaction.executeWithoutResult(status -> {
            outdate(items::amount);
            work.run();
        });
    }

    @Test
    void aGuardedMethodReadsWhatThePreviousHolderHasWritten() {
        inTransactionWithOutdatedCache(
                () -> assertThat(stock.guarded(items::amount)).isOne());
    }

    @Test
    void aMethodWithoutAGuardReadsItToo() {
        inTransactionWithOutdatedCache(
                () -> assertThat(stock.plain(items::amount)).isOne());
    }

    @Test
    void aMethodThatReturnsAFutureReadsItToo() {
        inTransactionWithOutdatedCache(
                () -> assertThat(stock.future(items::amount).join()).isOne());
    }

    @Test
    void aJobThatIsCalledDirectlyReadsItToo() {
        Job job = context.getBean(Job.class);
        job.setWork(items::amount);
        inTransactionWithOutdatedCache(() -> assertThat(job.run()).isOne());
    }

    @Test
    void aSubscriptionOnTheThreadOfTheTransactionReadsItToo() {
        inTransactionWithOutdatedCache(() -> {
            assertThat(stock.reactive(items::amount).block()).isOne();
            outdate(items::amount);
            assertThat(stock.reactive(items::amount).block()).isOne();
            assertThat(stock.plain(items::amount)).isOne();
        });
    }

    @Test
    void aGrantOnAnotherThreadCountsWhenTheTransactionFirstUsesIt() {
        Hold elsewhere = context.getBean(TestLocker.class).holdElsewhere("item");
        inTransactionWithOutdatedCache(() -> {
            Mono<Thread> waiting = stock.reactive(Thread::currentThread);
            Thread worker = waiting.zipWith(Mono.fromSupplier(elsewhere::release), (thread, release) -> thread)
                    .block();
            assertThat(worker).isNotNull().isNotSameAs(Thread.currentThread());

            assertThat(stock.plain(items::amount)).isOne();
        });
    }

    @Test
    void aScopeThatOnlySupportsTransactionsIsClearedToo() {
        var scope = new TransactionTemplate(context.getBean(DataSourceTransactionManager.class));
        scope.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
        scope.executeWithoutResult(status -> {
            outdate(items::amount);
            assertThat(stock.plain(items::amount)).isOne();
        });
    }

    @Test
    void aHandlerBindsItsArgumentsFromCurrentRows() {
        inTransactionWithOutdatedCache(
                () -> assertThat(post("/plain", items::amount)).isEqualTo("1"));
    }

    /** The guard may wait for the commit of a holder that has lost its lock. */
    @Test
    void whatWasReadBetweenTheGrantAndTheGuardIsReadAgain() {
        transaction.executeWithoutResult(status ->
                assertThat(post("/guarded", () -> outdate(items::amount))).isEqualTo("1"));
    }

    private String post(String path, Supplier<Integer> binding) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", path);
        request.setAttribute("binding", binding);
        request.setAttribute("items", items);
        MockMvc mvc = MockMvcBuilders.webAppContextSetup(context).build();
        try {
            return mvc.perform(servlet -> request).andReturn().getResponse().getContentAsString();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aNestedCallClearsOnlyIfItTakesAnotherLock() {
        List<Integer> read = stock.guarded(() -> {
            outdate(items::amount);
            return List.of(
                    stock.plain(items::amount), stock.guarded(items::amount), stock.underOtherLock(items::amount));
        });

        assertThat(read).containsExactly(0, 0, 1);
    }

    @Test
    void aLockThatTheTransactionHasKeptClearsNothing() {
        transaction.executeWithoutResult(status -> {
            stock.guarded(() -> outdate(items::amount));
            assertThat(stock.guarded(items::amount)).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallFromAResultHandlerReadsCurrentRowsOfCircularMappings(boolean withPlugin) throws Exception {
        SqlSessionFactory factory = newSessionFactory();
        factory.getConfiguration().addMapper(Boxes.class);
        if (withPlugin) {
            factory.getConfiguration().addInterceptor(new MybatisPlusInterceptor());
        }
        SqlSessionTemplate session = new SqlSessionTemplate(factory);
        Items own = session.getMapper(Items.class);
        own.add(2);
        List<Box> seen = new ArrayList<>();

        transaction.executeWithoutResult(status -> session.getMapper(Boxes.class)
                .each(row -> {
                    seen.add(row.getResultObject());
                    int cached = outdate(own::amount);
                    assertThat(stock.named(row.getResultObject().id, own::amount))
                            .isEqualTo(cached + 1);
                }));

        assertThat(seen)
                .hasSize(2)
                .allSatisfy(box -> assertThat(Objects.requireNonNull(box.shelf).boxes)
                        .singleElement()
                        .satisfies(inner -> assertThat(inner.shelf).isSameAs(box.shelf)));
    }

    @Test
    void aBatchIsNeitherDroppedNorSentEarly() {
        Items batch = new SqlSessionTemplate(sessions, ExecutorType.BATCH).getMapper(Items.class);
        Supplier<List<Integer>> ids =
                () -> new JdbcTemplate(database).queryForList("select id from item order by id", Integer.class);

        transaction.executeWithoutResult(status -> {
            batch.add(2);
            List<Integer> underLock = stock.guarded(() -> {
                batch.add(3);
                return ids.get();
            });
            assertThat(underLock).containsExactly(1);
            batch.add(4);
        });

        assertThat(ids.get()).containsExactly(1, 2, 3, 4);
    }

    @Test
    void theSessionsOfAllFactoriesAreCleared() throws Exception {
        Items second = new SqlSessionTemplate(newSessionFactory(), ExecutorType.BATCH).getMapper(Items.class);

        inTransactionWithOutdatedCache(() -> {
            outdate(second::amount);
            assertThat(stock.guarded(() -> List.of(items.amount(), second.amount())))
                    .containsExactly(2, 2);
        });
    }

    @Test
    void anApplicationWithoutMyBatisLoadsNothingOfThatPackage() throws Exception {
        List<String> wanted = new ArrayList<>();
        ClassLoader without = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                wanted.add(name);
                if (name.startsWith("org.mybatis.") || name.startsWith("org.apache.ibatis.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };

        without.loadClass(CallersTransaction.class.getName())
                .getMethod("clearCaches")
                .invoke(null);

        assertThat(wanted)
                .contains("org.mybatis.spring.SqlSessionHolder")
                .noneMatch(name -> name.startsWith("io.locker.spring.mybatis."));
    }

    @Test
    void myBatisPlusLosesNoUpdate() throws Exception {
        assumeTrue(
                ClassUtils.hasMethod(ReflectorFactory.class, "findForClass", Class.class),
                "MyBatis-Plus does not link with MyBatis 3.6, so only the profile oldest-boot runs this test.");
        MybatisSqlSessionFactoryBean bean = new MybatisSqlSessionFactoryBean();
        bean.setDataSource(database);
        bean.setGlobalConfig(GlobalConfigUtils.defaults().setBanner(false));
        SqlSessionFactory factory = Objects.requireNonNull(bean.getObject());
        factory.getConfiguration().addMapper(PlusItems.class);
        PlusItems plus = new SqlSessionTemplate(factory).getMapper(PlusItems.class);

        transaction.executeWithoutResult(status -> {
            outdate(() -> plus.selectById(1).amount);
            stock.guarded(() -> {
                Item item = plus.selectById(1);
                item.amount++;
                return plus.updateById(item);
            });
        });

        assertThat(items.amount()).isEqualTo(2);
    }
}
