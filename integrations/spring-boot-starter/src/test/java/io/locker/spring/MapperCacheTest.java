package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.session.SqlSessionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A locked method reads from the database what MyBatis has in its second-level cache. */
final class MapperCacheTest {
    interface Items {
        int amount();
    }

    @CacheNamespace
    interface CachedItems extends Items {
        @Override
        @Select("select amount from item")
        int amount();
    }

    @CacheNamespace(blocking = true)
    interface BlockingItems extends Items {
        @Override
        @Select("select amount from item")
        int amount();
    }

    static class Application {
        @Bean
        static DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        }

        @Bean
        static SqlSessionFactoryBean sessions(DataSource dataSource) {
            SqlSessionFactoryBean factory = new SqlSessionFactoryBean();
            factory.setDataSource(dataSource);
            return factory;
        }
    }

    static class Stock {
        @Locked("item")
        public int locked(IntSupplier work) {
            return work.getAsInt();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {CachedItems.class, BlockingItems.class})
    void onlyALockedMethodBypassesTheCacheAndUpdatesIt(Class<? extends Items> mapper) {
        try (TestApplication application = new TestApplication(Application.class, Stock.class)) {
            JdbcTemplate anotherInstance = new JdbcTemplate(application.bean(DataSource.class));
            anotherInstance.execute("create table item as select 1 amount");
            Stock stock = application.bean(Stock.class);
            stock.locked(() -> 0);
            SqlSessionFactory sessions = application.bean(SqlSessionFactory.class);
            sessions.getConfiguration().addMapper(mapper);
            Items items = new SqlSessionTemplate(sessions).getMapper(mapper);
            assertThat(items.amount()).isOne();

            anotherInstance.execute("update item set amount = 2");
            assertThat(items.amount()).isOne();
            assertThat(stock.locked(items::amount)).isEqualTo(2);

            anotherInstance.execute("shutdown");
            assertThat(items.amount()).isEqualTo(2);
        }
    }
}
