package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.JpaModel.Item;
import io.locker.spring.hold.ThreadHolds;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.OptimisticLockingFailureException;

/** What a locked call means for the caller's entities, statements and connection. */
@Tag("ci")
class LockedJpaCallerTest {
    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication();

    private final EntityManager entities = APPLICATION.entities;
    private final JpaApplication.Service service = APPLICATION.service;

    @BeforeEach
    void resetRows() {
        APPLICATION.resetRows();
    }

    /** Hides an entity as a bean's field does: Locker does not look into an {@code AtomicReference}. */
    private static final class Field {
        private final AtomicReference<Basket> basket = new AtomicReference<>();

        void set(Basket value) {
            basket.set(value);
        }

        Basket get() {
            return Objects.requireNonNull(basket.get());
        }
    }

    private static CompletableFuture<Void> request(Runnable work) {
        return CompletableFuture.runAsync(() -> APPLICATION.inView(work), task -> DaemonThreads.start("request", task));
    }

    private int statementsOfACall(int baskets, Function<Basket, Object> argument) {
        APPLICATION.resetRows();
        APPLICATION.anotherWriter(
                "insert into basket (id, total) select x, 0 from system_range(3, " + baskets + ")",
                "insert into item (id, amount, label, hidden, basket_id) select id + 9, 0, 'a', false, id from basket");
        APPLICATION.inView(() -> {
            List<Basket> all = entities.createQuery("from basket b join fetch b.items order by b.id", Basket.class)
                    .getResultList();
            APPLICATION.statements.clear();
            service.locked(argument.apply(all.get(0)), () -> {});
        });
        return APPLICATION.statements.size();
    }

    @Test
    void entitiesThatTheMethodDoesNotUseCostNoStatement() {
        assertThat(statementsOfACall(50, basket -> basket.id)).isZero();
        assertThat(statementsOfACall(1500, basket -> basket))
                .isEqualTo(statementsOfACall(3, basket -> basket))
                .isBetween(1, 3);
    }

    @Test
    void theCallersOpenStreamContinues() {
        APPLICATION.inTransaction(() -> {
            try (Stream<Item> items =
                    entities.createQuery("from item", Item.class).getResultStream()) {
                items.forEach(item -> service.lockedTransaction(item, () -> item.amount += 10));
            }
        });
        assertThat(APPLICATION.number("select sum(amount) from item")).isEqualTo(36);
    }

    @Test
    void theCallersCollectionAndIteratorAreLeftAlone() {
        APPLICATION.inTransaction(() -> {
            Basket basket = entities.find(Basket.class, 1);
            List<Item> items = basket.items;
            List<Integer> visited = new ArrayList<>();
            for (Item item : items) {
                APPLICATION.anotherWriter(
                        "merge into item (id, amount, label, hidden, basket_id) values (4, 0, 'd', false, 1)");
                service.locked(item, () -> assertThat(item.basket.items).hasSize(2));
                visited.add(item.id);
            }
            assertThat(visited).containsExactly(1, 2);
            assertThat(basket.items).isSameAs(items);
            items.remove(0);
        });
        assertThat(APPLICATION.sql.queryForList("select id from item", Integer.class))
                .containsExactlyInAnyOrder(2, 3, 4);
    }

    @Test
    void aNumberThatOnlyLooksRoundedIsAnotherWritersChange() {
        APPLICATION.anotherWriter("update basket set price = 10.40");
        APPLICATION.inView(() -> {
            Basket basket = entities.find(Basket.class, 1);
            APPLICATION.anotherWriter("update basket set price = 10");
            assertThatThrownBy(() -> service.lockedTransaction(basket, () -> basket.total++))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    @Test
    void changingAStaleEntityReachedThroughAFieldFails() {
        Field field = new Field();
        for (Runnable change : List.<Runnable>of(
                () -> field.get().total++, () -> field.get().counts.merge("k", 1, Integer::sum))) {
            APPLICATION.inView(() -> {
                field.set(entities.find(Basket.class, 1));
                service.lockedTransaction(null, change);
                assertThat(field.get().counts).hasSize(1);
                APPLICATION.anotherWriter(
                        "update basket set total = total + 10", "update counts set counts = counts + 10");
                assertThatThrownBy(() -> service.lockedTransaction(null, change))
                        .isInstanceOf(OptimisticLockingFailureException.class)
                        .hasMessageContainingAll("loaded before the lock", "Basket id=1");
            });
        }
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(21);
        assertThat(APPLICATION.number("select counts from counts")).isEqualTo(21);
    }

    @Test
    void aFlushInsideTheMethodIsCheckedToo() {
        Field field = new Field();
        APPLICATION.inView(() -> {
            field.set(entities.find(Basket.class, 1));
            APPLICATION.anotherWriter("update basket set total = 10");
            assertThatThrownBy(() -> service.locked(null, () -> APPLICATION.inTransaction(() -> field.get().total++)))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(10);
    }

    @Test
    void hibernatesOwnVersionConflictKeepsItsType() {
        AtomicReference<Runnable> change = new AtomicReference<>();
        APPLICATION.inView(() -> {
            Customer customer = entities.find(Customer.class, 1);
            change.set(() -> customer.balance++);
            APPLICATION.anotherWriter("update customer set version = 1");
            assertThatThrownBy(() ->
                            service.locked(null, () -> APPLICATION.inTransaction(Objects.requireNonNull(change.get()))))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    @Test
    void aDeletedEntityCanBeCreatedAgainButNotChanged() {
        APPLICATION.inView(() -> {
            Item old = entities.find(Item.class, 3);
            Item other = entities.find(Item.class, 2);
            APPLICATION.anotherWriter("delete from item");
            service.lockedTransaction(null, () -> {
                assertThat(entities.find(Item.class, 2)).isNull();
                assertThat(entities.find(Item.class, 3)).isNull();
                Item created = new Item();
                created.id = old.id;
                created.label = "again";
                entities.merge(created);
            });
            assertThatThrownBy(() -> APPLICATION.inTransaction(() -> other.amount++))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
        assertThat(APPLICATION.sql.queryForList("select label from item", String.class))
                .containsExactly("again");
    }

    @Test
    void refreshFalseTurnsTheCheckOff() {
        APPLICATION.inView(() -> {
            Basket basket = entities.find(Basket.class, 1);
            APPLICATION.anotherWriter("update basket set total = 5");
            service.unchecked(() -> basket.total++);
        });
        assertThat(APPLICATION.number("select total from basket where id = 1")).isOne();
    }

    @Test
    void aWaiterReturnsItsConnectionOnlyIfAskedTo() throws Exception {
        var pool = APPLICATION.pool.getHikariPoolMXBean();
        var lock = APPLICATION.bean(Locker.class).lock("work");
        for (boolean returning : List.of(false, true)) {
            Hold elsewhere = Await.get(lock.acquireAsync(AcquireOptions.defaults()));
            AtomicReference<Thread> waiter = new AtomicReference<>();
            var request = request(() -> {
                Basket basket = entities.find(Basket.class, 1);
                waiter.set(Thread.currentThread());
                if (returning) {
                    service.returningConnection(() -> basket.total++);
                } else {
                    service.lockedTransaction(null, () -> basket.total++);
                }
            });
            Await.until("the request waits for the lock", () -> waitsForTheLock(waiter.get()));
            assertThat(pool.getActiveConnections()).isEqualTo(returning ? 0 : 1);
            elsewhere.close();
            Await.get(request);
        }
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(2);
    }

    private static boolean waitsForTheLock(@Nullable Thread thread) {
        return thread != null
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(ThreadHolds.class.getName())
                                && frame.getMethodName().equals("acquire"));
    }

    @Test
    void waitersThatOccupyThePoolDoNotStarveTheHolder() throws Exception {
        var pool = APPLICATION.pool.getHikariPoolMXBean();
        CompletableFuture<Void> holderHasTheLock = new CompletableFuture<>();
        Runnable addOne = () -> service.lockedTransaction(null, () -> entities.find(Basket.class, 1).total++);
        List<CompletableFuture<Void>> requests = new ArrayList<>();
        for (int count = 0; count < 10; count++) {
            requests.add(request(() -> {
                assertThat(entities.find(Customer.class, 3)).isNotNull();
                holderHasTheLock.join();
                addOne.run();
            }));
        }
        Await.until("the pool is occupied", () -> pool.getActiveConnections() == 10);
        requests.add(request(addOne));
        Await.until("the lock is held", () -> APPLICATION.bean(TestLocker.class).isLocked("work"));
        holderHasTheLock.complete(null);
        Await.get(CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new)));
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(11);
    }
}
