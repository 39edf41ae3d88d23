package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.JpaModel.Item;
import io.locker.spring.JpaModel.Meter;
import io.locker.spring.JpaModel.Post;
import jakarta.persistence.EntityManager;
import java.math.BigDecimal;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.OptimisticLockingFailureException;

/** Which writes succeed, which fail, and which get a warning. Each test has methods that have not warned yet. */
@Tag("ci")
class LockedJpaRulesTest {
    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication();

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    private final EntityManager entities = APPLICATION.entities;
    private final JpaApplication.Service service = APPLICATION.newService();

    @BeforeEach
    void resetRows() {
        APPLICATION.resetRows();
    }

    /** Runs a request that loads the entity with id 1, and is then overtaken by another writer. */
    private <T> void overtaken(Class<T> type, String update, Consumer<T> request) {
        APPLICATION.inView(() -> {
            T entity = entities.find(type, 1);
            APPLICATION.anotherWriter(update);
            request.accept(entity);
        });
    }

    private void assertRefused(String entity, Runnable work) {
        assertThatThrownBy(() -> service.lockedTransaction(null, work))
                .isInstanceOf(OptimisticLockingFailureException.class)
                .hasMessageContainingAll(entity + " id=1", "take the lock before loading");
    }

    @Test
    void aStaleVersionFailsAndTheLogNamesTheRemedy() {
        overtaken(
                Customer.class,
                "update customer set balance = 50, version = 1",
                customer -> assertThatThrownBy(() -> service.lockedTransaction(null, () -> customer.balance++))
                        .isInstanceOf(OptimisticLockingFailureException.class));
        assertThat(warnings.all())
                .singleElement()
                .asString()
                .contains("Take the lock before loading", "lockedTransaction", "Customer id=1");
    }

    @Test
    void aColumnWithADatabaseDefaultIsChecked() {
        overtaken(Post.class, "update post set likes = 5", post -> assertRefused("Post", () -> post.likes++));
        overtaken(Post.class, "update post set shares = 5", post -> assertRefused("Post", () -> post.shares++));
        assertThat(APPLICATION.number("select likes + shares from post")).isEqualTo(10);
    }

    @Test
    void aDynamicUpdateFailsOnlyForTheColumnsThatItSets() {
        overtaken(Post.class, "update post set likes = 5", post -> {
            post.shares++;
            service.lockedTransaction(null, () -> post.shares++);
            post.shares++;
            assertRefused("Post", () -> post.likes++);
        });
        assertThat(APPLICATION.number("select likes + shares from post")).isEqualTo(7);
    }

    @Test
    void anEntityWithALoadCallbackIsNotRefreshed() {
        overtaken(Meter.class, "update meter set reading = 5", meter -> {
            service.lockedTransaction(meter, () -> assertThat(meter.reading).isZero());
            assertThat(warnings.all()).singleElement().asString().contains("does not refresh", "Meter id=1");
            assertRefused("Meter", () -> meter.reading++);
            assertThat(meter.loads).isOne();
        });
    }

    @Test
    void aWriteThatWouldRestoreAnOldAssociationFails() {
        overtaken(
                Basket.class,
                "update basket set customer_id = 3",
                basket -> assertThatThrownBy(() -> service.lockedTransaction(basket, () -> basket.total++))
                        .isInstanceOf(OptimisticLockingFailureException.class));
    }

    @Test
    void aWriteThatWouldUndoASoftDeleteFails() {
        overtaken(Item.class, "update item set hidden = true", item -> assertRefused("Item", () -> item.amount++));
    }

    @Test
    void savingWhatTheCallerComputedFromAnOldRowFails() {
        overtaken(Basket.class, "update basket set total = 1", basket -> {
            basket.total++;
            assertRefused("Basket", () -> entities.merge(basket));
        });
    }

    @Test
    void aQueryThatFlushesTheCallersOldRowFailsTheCall() {
        overtaken(Basket.class, "update basket set total = 5", basket -> {
            basket.price = BigDecimal.TEN;
            assertRefused(
                    "Basket",
                    () -> entities.createQuery("from basket where id = 1", Basket.class)
                            .getSingleResult()
                            .total++);
        });
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(5);
    }

    @Test
    void onlyACollectionThatIsOlderThanTheLockGetsAWarning() {
        APPLICATION.inView(() -> {
            Basket basket = entities.find(Basket.class, 1);
            Runnable count = () -> assertThat(basket.items).hasSize(2);
            service.lockedTransaction(null, () -> {
                count.run();
                service.locked(null, count);
            });
            assertThat(warnings.all()).isEmpty();
            service.lockedTransaction(null, count);
            service.lockedTransaction(null, count);
        });
        assertThat(warnings.all()).singleElement().asString().contains("Basket.items", "lockedTransaction");
    }

    @Test
    void mergingADetachedArgumentGetsAWarning() {
        Meter created = new Meter();
        service.lockedTransaction(created, () -> entities.merge(created));
        assertThat(warnings.all()).isEmpty();
        Meter detached = entities.find(Meter.class, 1);
        service.lockedTransaction(detached, () -> entities.merge(detached));
        assertThat(warnings.all()).singleElement().asString().contains("detached", "Meter id=1");
    }

    @Test
    void anEntityThatWasLoadedAsReadOnlyGetsAWarning() {
        APPLICATION.inView(() -> service.locked(
                entities.createQuery("from post")
                        .setHint("org.hibernate.readOnly", true)
                        .getResultList(),
                () -> {}));
        assertThat(warnings.all()).singleElement().asString().contains("read-only", "Post id=1");
    }

    @Test
    void aValueThatTheDatabaseHasAlteredFailsNoWrite() {
        APPLICATION.inView(() -> {
            Meter meter = entities.find(Meter.class, 1);
            APPLICATION.inTransaction(() -> meter.unit = "kwh");
            service.lockedTransaction(meter, () -> meter.reading++);
        });
        assertThat(APPLICATION.number("select reading from meter where unit = 'KWH'"))
                .isOne();
    }
}
