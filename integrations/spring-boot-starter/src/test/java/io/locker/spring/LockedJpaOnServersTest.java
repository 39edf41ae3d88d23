package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.JpaModel.Item;
import io.locker.spring.JpaModel.Post;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import jakarta.persistence.OptimisticLockException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;

/** Two instances with a pool of ten each, on a real database that also has the locks. */
@Tag("ci")
class LockedJpaOnServersTest {
    private static final int REQUESTS = 200;

    @Test
    void noUpdateIsLostOnPostgresql() throws ExecutionException {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            tryTwoInstances("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres");
        }
    }

    @Test
    @Tag("slow")
    void noUpdateIsLostOnMariaDb() throws ExecutionException {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig())) {
            String url = "jdbc:mariadb://127.0.0.1:" + server.port() + "/%s?user=root";
            new JdbcTemplate(new DriverManagerDataSource(url.replace("%s", ""))).execute("create database shop");
            tryTwoInstances(url.replace("%s", "shop"));
        }
    }

    private static void tryTwoInstances(String url) throws ExecutionException {
        try (JpaApplication one = new JpaApplication(url, true);
                JpaApplication other = new JpaApplication(url, false)) {
            one.resetRows();
            var requests = IntStream.range(0, REQUESTS)
                    .mapToObj(at -> CompletableFuture.runAsync(
                            () -> addOneOrRetry(at % 2 == 0 ? one : other, at / 2 % 4),
                            task -> DaemonThreads.start("request", task)))
                    .toArray(CompletableFuture<?>[]::new);
            Await.get(CompletableFuture.allOf(requests), Duration.ofMinutes(4));
            assertThat(one.number("select total from basket where id = 1")).isEqualTo(REQUESTS);
            assertThat(one.number("select balance from customer where id = 3")).isEqualTo(REQUESTS);

            aLoneCallerNoticesNothing(one);
            anEntityWithALobIsCheckedWithoutATransaction(one);
            aTriggerExcusesOnlyTheColumnsThatItNames(one);
            anOlderSnapshotFailsTheWrite(one);
        }
    }

    /** A request that has loaded before the lock may be refused, and then locks first. */
    private static void addOneOrRetry(JpaApplication instance, int way) {
        try {
            addOne(instance, way);
        } catch (OptimisticLockingFailureException | OptimisticLockException outdated) {
            addOne(instance, 0);
        }
    }

    /** Counts in an entity with a version and in one without. A quarter of the requests wait without a connection. */
    private static void addOne(JpaApplication instance, int way) {
        var entities = instance.entities;
        Runnable byId = () -> {
            entities.find(Basket.class, 1).total++;
            entities.find(Customer.class, 3).balance++;
        };
        instance.inView(() -> {
            if (way == 0) {
                instance.service.lockedTransaction(null, byId);
                return;
            }
            Basket basket = entities.find(Basket.class, 1);
            Customer customer = entities.find(Customer.class, 3);
            switch (way) {
                case 1 -> instance.service.lockedTransaction(null, byId);
                case 2 ->
                    instance.service.lockedTransaction(null, () -> {
                        entities.createQuery("from basket where id = 1", Basket.class)
                                .getSingleResult()
                                .total++;
                        entities.createQuery("from customer where id = 3", Customer.class)
                                .getSingleResult()
                                .balance++;
                    });
                default ->
                    instance.service.lockedTransaction(List.of(basket, customer), () -> {
                        basket.total++;
                        customer.balance++;
                    });
            }
        });
    }

    private static void aLoneCallerNoticesNothing(JpaApplication instance) {
        instance.inView(() -> {
            Basket basket = instance.entities.find(Basket.class, 1);
            BigDecimal price = new BigDecimal("11.8881");
            instance.inTransaction(() -> basket.price = price);
            instance.inTransaction(() -> instance.service.joining(basket, () -> {
                assertThat(basket.price).isSameAs(price);
                basket.total++;
                basket.steps.add("last");
            }));
        });
        assertThat(instance.number("select total from basket where id = 1")).isEqualTo(REQUESTS + 1);
    }

    private static void anEntityWithALobIsCheckedWithoutATransaction(JpaApplication instance) {
        instance.inView(() -> {
            Post post = instance.entities.find(Post.class, 1);
            instance.inTransaction(() -> post.content = "text");
            instance.anotherWriter("update post set likes = 5");
            assertThatThrownBy(() -> instance.service.locked(post, () -> instance.inTransaction(() -> post.likes++)))
                    .isInstanceOf(ConcurrencyFailureException.class);
        });
        assertThat(instance.number("select likes from post")).isEqualTo(5);
    }

    private static void aTriggerExcusesOnlyTheColumnsThatItNames(JpaApplication instance) {
        String trigger = "create trigger shout before update on item for each row ";
        if (instance.pool.getJdbcUrl().startsWith("jdbc:postgresql:")) {
            instance.anotherWriter(
                    "create function shout() returns trigger language plpgsql"
                            + " as 'begin new.label = upper(new.label); return new; end'",
                    trigger + "execute function shout()");
        } else {
            instance.anotherWriter(trigger + "set new.label = upper(new.label)");
        }
        var service = instance.newService();
        instance.inView(() -> {
            Item item = instance.entities.find(Item.class, 1);
            instance.inTransaction(() -> item.label = "quiet");
            service.lockedTransaction(item, () -> item.amount++);
            instance.anotherWriter("update item set amount = 50");
            assertThatThrownBy(() -> service.lockedTransaction(item, () -> item.label = "late"))
                    .isInstanceOf(ConcurrencyFailureException.class);
        });
    }

    private static void anOlderSnapshotFailsTheWrite(JpaApplication instance) {
        instance.transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        for (Runnable change : List.<Runnable>of(
                () -> instance.entities.find(Basket.class, 1).total++,
                () -> instance.entities.find(Basket.class, 1).counts.merge("k", 1, Integer::sum))) {
            assertThatThrownBy(() -> instance.inTransaction(() -> {
                        assertThat(instance.number("select count(*) from item")).isPositive();
                        instance.anotherWriter(
                                "update basket set total = total + 1", "update counts set counts = counts + 1");
                        instance.service.joining(null, change);
                    }))
                    .isInstanceOf(ConcurrencyFailureException.class);
        }
        assertThat(instance.number("select total from basket where id = 1")).isEqualTo(REQUESTS + 3);
        assertThat(instance.number("select counts from counts")).isEqualTo(2);
    }
}
