package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Cacheable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.CacheMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A locked method reads from the database what Hibernate has cached, and other code goes on using the cache. */
@Tag("ci")
final class SecondLevelCacheTest {
    @AutoClose
    private static final JpaApplication APPLICATION =
            new JpaApplication("jdbc:h2:mem:" + UUID.randomUUID(), true, List.of(Price.class));

    private final EntityManager entities = APPLICATION.entities;

    @Entity(name = "price")
    @Cacheable
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    static class Price {
        @Id
        int id;

        int amount;

        @ElementCollection
        @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
        Set<String> tags = new HashSet<>();
    }

    @BeforeEach
    void fillTheCache() {
        APPLICATION.anotherWriter(
                "delete from price_tags", "delete from price", "insert into price (id, amount) values (1, 0)");
        APPLICATION.factory.unwrap(SessionFactory.class).getCache().evictAllRegions();
        APPLICATION.inTransaction(() -> assertThat(price().tags).isEmpty());
        APPLICATION.statements.clear();
    }

    private Price price() {
        return entities.find(Price.class, 1);
    }

    static Stream<Named<Consumer<Runnable>>> lockedTransactions() {
        JpaApplication.Service service = APPLICATION.service;
        return Stream.of(
                Named.of("its own", work -> service.lockedTransaction(null, work)),
                Named.of("unchecked", service::unchecked),
                Named.of("begun inside", work -> service.locked(null, () -> APPLICATION.inTransaction(work))),
                Named.of("in a view", work -> APPLICATION.inView(() -> service.lockedTransaction(null, work))));
    }

    @ParameterizedTest
    @MethodSource("lockedTransactions")
    void noUpdateOfAnotherInstanceIsLost(Consumer<Runnable> locked) {
        for (int turn = 0; turn < 2; turn++) {
            APPLICATION.anotherWriter("update price set amount = amount + 10");
            locked.accept(() -> price().amount++);
        }

        assertThat(APPLICATION.number("select amount from price")).isEqualTo(22);
        assertThat(price().amount).isEqualTo(22);
    }

    @ParameterizedTest
    @MethodSource("lockedTransactions")
    void aReadLeavesNoOutdatedEntry(Consumer<Runnable> locked) {
        APPLICATION.anotherWriter(
                "update price set amount = 10", "insert into price_tags (price_id, tags) values (1, 'sale')");
        Runnable read = () -> {
            assertThat(price().amount).isEqualTo(10);
            assertThat(price().tags).containsExactly("sale");
        };

        locked.accept(read);
        APPLICATION.inTransaction(read);
    }

    @Test
    void aDeletedRowLeavesTheCache() {
        APPLICATION.anotherWriter("delete from price");

        APPLICATION.service.locked(null, () -> assertThat(price()).isNull());
        assertThat(price()).isNull();
    }

    @Test
    void outsideALockAnEntityStillComesFromTheCache() {
        APPLICATION.service.lockedTransaction(null, this::price);
        assertThat(APPLICATION.statements).hasSize(1);

        assertThat(price().amount).isZero();
        assertThat(APPLICATION.statements).hasSize(1);
    }

    @Test
    void aSessionGetsItsCacheModeBack() {
        APPLICATION.inView(() -> {
            Session session = entities.unwrap(Session.class);
            for (CacheMode mode : List.of(CacheMode.GET, CacheMode.NORMAL)) {
                session.setCacheMode(mode);
                APPLICATION.service.locked(
                        null,
                        () -> assertThat(session.getCacheMode().isGetEnabled()).isFalse());
                assertThat(session.getCacheMode()).isEqualTo(mode);
            }
        });
    }
}
