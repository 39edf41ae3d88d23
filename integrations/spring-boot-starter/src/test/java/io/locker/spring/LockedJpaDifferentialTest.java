package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.JpaModel.Item;
import io.locker.spring.JpaModel.Meter;
import jakarta.persistence.OptimisticLockException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.ConcurrencyFailureException;

/** Random programs, one test for each rule. {@code -Djpa.programs} and {@code -Djpa.seed} choose more or other ones. */
@Tag("ci")
@Tag("scales")
class LockedJpaDifferentialTest {
    private static final int PROGRAMS = Integer.getInteger("jpa.programs", 150);
    private static final long FIRST_SEED = Long.getLong("jpa.seed", 1);

    private static final List<String> FOREIGN_WRITES = List.of(
            "update basket set total = total + 5",
            "update basket set price = 3.5, due = timestamp '2031-01-01 00:00:00' where id = 1",
            "update basket set city = case when city is null then 'Bern' end",
            "update basket set fee = 2",
            "update basket set customer_id = 3 where id = 1",
            "update customer set balance = 50, version = version + 1",
            "update company set staff = 7",
            "update item set basket_id = 2 where id = 2",
            "update item set hidden = true where id = 3",
            "update item set label = 'other'",
            "delete from item where id = 1",
            "insert into item (id, amount, label, hidden, basket_id) values (4, 0, 'd', false, 1)",
            "insert into steps (basket_id, steps_order, steps) values (2, 0, 'z')",
            "update steps set steps = case when steps = 'x' then 'y' else 'x' end",
            "update meter set reading = 4",
            "delete from tags",
            "insert into tags (basket_id, tags) values (2, 'u')",
            "update counts set counts = 9",
            "update parcels set fee = 4",
            "insert into friends (customer_id, friends_id) values (1, 3)");

    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication();

    private static void forEachSeed(int count, LongConsumer test) {
        LongStream.range(FIRST_SEED, FIRST_SEED + count).forEach(test);
    }

    @Test
    void withoutAnotherWriterTheLockChangesNothing() {
        forEachSeed(
                PROGRAMS,
                seed -> assertThat(new JpaProgram(APPLICATION, seed).run(true))
                        .as("jpa.seed=%d", seed)
                        .containsExactlyElementsOf(new JpaProgram(APPLICATION, seed).run(false)));
    }

    @Test
    void noWriteOfTheCallerSucceedsThatWouldFailWithoutTheLock() {
        List<Long> refused = new ArrayList<>();
        forEachSeed(PROGRAMS, seed -> {
            boolean plain = withdraw(seed, false);
            assertThat(withdraw(seed, true)).as("jpa.seed=%d", seed).isEqualTo(plain);
            if (!plain) {
                refused.add(seed);
            }
        });
        assertThat(refused).hasSizeBetween(1, PROGRAMS - 1);
    }

    /** Returns whether the caller's write was accepted. The other writer may happen to store the same balance. */
    private static boolean withdraw(long seed, boolean locked) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        APPLICATION.resetRows();
        Runnable request = () -> {
            Customer customer = APPLICATION.entities.find(Customer.class, 1);
            boolean early = random.nextBoolean();
            customer.balance = early ? -10 : 0;
            APPLICATION.anotherWriter("update customer set version = version + 1, balance = "
                    + (random.nextBoolean() ? -10 : 50) + " where id = " + (1 + random.nextInt(2)));
            Runnable work = workOnCustomer(random.nextInt(4));
            Object argument = random.nextBoolean() ? customer : null;
            if (locked) {
                APPLICATION.service.lockedTransaction(argument, work);
            } else {
                APPLICATION.service.plainTransaction(argument, work);
            }
            APPLICATION.inTransaction(() -> customer.balance = -10);
        };
        try {
            APPLICATION.inView(random.nextBoolean() ? request : () -> APPLICATION.inTransaction(request));
            return true;
        } catch (ConcurrencyFailureException | OptimisticLockException refused) {
            return false;
        }
    }

    private static Runnable workOnCustomer(int kind) {
        var entities = APPLICATION.entities;
        return switch (kind) {
            case 0 -> () -> {};
            case 1 -> () -> entities.find(Customer.class, 1);
            case 2 -> () -> entities.createQuery("from customer").getResultList();
            default -> () -> entities.find(Customer.class, 1).friends.clear();
        };
    }

    @Test
    void aVersionedProgramEndsAsItDoesWithoutTheLock() {
        Set<Boolean> accepted = new HashSet<>();
        forEachSeed(PROGRAMS / 2, seed -> {
            var outcome = new ContendedProgram(APPLICATION, seed, true).run(ContendedProgram.VERSIONED);
            assertThat(outcome)
                    .as("jpa.seed=%d", seed)
                    .isEqualTo(new ContendedProgram(APPLICATION, seed, false).run(ContendedProgram.VERSIONED));
            accepted.add(outcome.accepted());
        });
        assertThat(accepted).hasSize(2);
    }

    @Test
    void aCounterWithoutAVersionIsExactOrTheCallFails() {
        Set<Boolean> accepted = new HashSet<>();
        forEachSeed(PROGRAMS, seed -> {
            var counter = ContendedProgram.UNVERSIONED.get(Math.floorMod(seed, ContendedProgram.UNVERSIONED.size()));
            var outcome = new ContendedProgram(APPLICATION, seed, true).run(counter);
            assertThat(outcome.stored()).as("jpa.seed=%d", seed).isEqualTo(outcome.confirmed());
            accepted.add(outcome.accepted());
        });
        assertThat(accepted).hasSize(2);
    }

    @Test
    void theCheckChangesNoEntity() {
        forEachSeed(PROGRAMS / 3, seed -> {
            APPLICATION.resetRows();
            List<String> writes = new ArrayList<>(FOREIGN_WRITES);
            Collections.shuffle(writes, new Random(seed));
            APPLICATION.inView(() -> {
                List<Object> loaded = everything();
                List<String> before = statesOf(loaded);
                APPLICATION.anotherWriter(
                        writes.subList(0, 1 + Math.floorMod(seed, 5)).toArray(String[]::new));
                APPLICATION.service.lockedTransaction(null, () -> {
                    assertThat(everything()).isNotEmpty();
                    assertThat(statesOf(loaded)).as("jpa.seed=%d", seed).isEqualTo(before);
                });
                assertThat(APPLICATION.statements).as("jpa.seed=%d", seed).allMatch(text -> text.startsWith("select"));
            });
        });
    }

    private static List<Object> everything() {
        return Stream.of("customer", "basket", "item", "meter")
                .flatMap(type ->
                        APPLICATION
                                .entities
                                .createQuery("from " + type + " order by id", Object.class)
                                .getResultList()
                                .stream())
                .map(Hibernate::unproxy)
                .toList();
    }

    /** Also fetches each collection. An entity is described by its identity. */
    private static List<String> statesOf(List<Object> entities) {
        List<String> parts = new ArrayList<>();
        for (Object entity : entities) {
            if (entity instanceof Basket it) {
                parts.add(text(it.items, it.steps, it.tags, it.counts, it.parcels));
                parts.add(text(it.total, it.price, it.due, it.doubled, it.address, JpaProgram.element(it.customer)));
            } else if (entity instanceof Item it) {
                parts.add(text(it.amount, it.label, JpaProgram.element(it.basket)));
            } else if (entity instanceof Customer it) {
                parts.add(text(it.version, it.balance, it.baskets, it.friends));
            } else if (entity instanceof Meter it) {
                parts.add(text(it.reading, it.loads));
            }
        }
        return parts;
    }

    private static String text(@Nullable Object... parts) {
        return Arrays.toString(parts);
    }
}
