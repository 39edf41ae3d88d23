package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.guards.StaleTokenException;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Version;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Each test is a request under open-in-view. Plain SQL stands for the previous holder of the lock. */
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class LockedJpaTest {
    @AutoClose
    private static final TestApplication APPLICATION = new TestApplication(Database.class, Carts.class);

    private final EntityManagerFactory factory = APPLICATION.bean(EntityManagerFactory.class);
    private final JdbcTemplate sql = new JdbcTemplate(APPLICATION.bean(DataSource.class));
    private final Carts carts = APPLICATION.bean(Carts.class);
    private final EntityManager view = factory.createEntityManager();

    @Entity(name = "cart")
    static class Cart {
        @Id
        int id;

        int total;

        Address address;

        @ElementCollection
        Set<String> tags = new HashSet<>();

        @Convert(converter = NoteConverter.class)
        Note note;

        @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Line> lines = new ArrayList<>();
    }

    /** Has no equals method, like many classes that are stored as JSON. */
    static class Note {
        String text;

        Note(String text) {
            this.text = text;
        }
    }

    static class NoteConverter implements AttributeConverter<Note, String> {
        @Override
        public @Nullable String convertToDatabaseColumn(@Nullable Note note) {
            return note == null ? null : note.text;
        }

        @Override
        public @Nullable Note convertToEntityAttribute(@Nullable String text) {
            return text == null ? null : new Note(text);
        }
    }

    @Entity(name = "line")
    static class Line {
        @Id
        int id;

        int amount;

        @ManyToOne
        Cart cart;
    }

    @Embeddable
    static class Address {
        String city;
    }

    @Entity(name = "report")
    static class Report {
        @Id
        int id;

        int total;
    }

    @Entity(name = "receipt")
    @Immutable
    static class Receipt {
        @Id
        int id;

        int total;
    }

    @Entity(name = "rack")
    static class Rack {
        @Id
        int id;

        @ElementCollection
        @OrderColumn
        int[] sizes;

        @OneToMany(mappedBy = "rack")
        @OrderColumn(name = "place")
        List<Bin> bins = new ArrayList<>();

        @OneToOne(mappedBy = "labelled")
        Bin label;
    }

    @Entity(name = "bin")
    static class Bin {
        @Id
        int id;

        @Version
        Timestamp changed;

        int amount;

        @ManyToOne
        Rack rack;

        @OneToOne
        Rack labelled;
    }

    record SlotId(int aisle, int shelf) {}

    @Entity(name = "slot")
    @IdClass(SlotId.class)
    static class Slot {
        @Id
        int aisle;

        @Id
        int shelf;

        Instant filled;

        @ManyToOne
        Cart cart;
    }

    @EnableTransactionManagement
    static class Database {
        @Bean
        HikariDataSource dataSource() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
            return pool;
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            var hibernate = new HibernateJpaVendorAdapter();
            hibernate.setGenerateDdl(true);
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(source);
            factory.setJpaVendorAdapter(hibernate);
            factory.setManagedTypes(PersistenceManagedTypes.of(
                    Cart.class.getName(),
                    Line.class.getName(),
                    Report.class.getName(),
                    Receipt.class.getName(),
                    Slot.class.getName(),
                    Rack.class.getName(),
                    Bin.class.getName()));
            return factory;
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    static class Carts {
        @Locked("cart")
        @Transactional
        public void change(Runnable work) {
            work.run();
        }

        @Locked("cart")
        public void withoutTransaction(Runnable work) {
            work.run();
        }

        @Locked(value = "guarded", guard = true)
        @Transactional
        public void guarded() {}
    }

    @BeforeEach
    void openView() {
        sql.execute("delete from bin; delete from rack_sizes; delete from rack; insert into rack (id) values (1)");
        sql.execute("delete from slot; delete from cart_tags;"
                + " delete from line; delete from cart; insert into cart (id, total) values (1, 0), (2, 0);"
                + " insert into line (id, amount, cart_id) values (1, 0, 1), (2, 0, 1)");
        TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
    }

    @AfterEach
    void closeView() {
        TransactionSynchronizationManager.unbindResource(factory);
        view.close();
    }

    private List<Integer> totals() {
        return sql.queryForList("select total from cart order by id", Integer.class);
    }

    private void assertRefused(Runnable work) {
        assertThatThrownBy(() -> carts.change(work)).isInstanceOf(OptimisticLockingFailureException.class);
    }

    @Test
    void aStaleEntityKeepsItsValuesAndCannotOverwriteItsRow() {
        Cart cart = view.find(Cart.class, 1);
        sql.update("update cart set total = 5");
        carts.withoutTransaction(() -> assertThat(cart.total).isZero());
        assertThat(view.contains(cart)).isTrue();
        assertRefused(() -> cart.total++);
        assertThat(totals()).containsExactly(5, 5);
    }

    @Test
    void unflushedChangesOfTheCallerAreKept() {
        Cart cart = view.find(Cart.class, 1);
        cart.lines.get(0).amount = 3;
        view.find(Cart.class, 2).total = 7;
        carts.change(() -> cart.total++);
        assertThat(totals()).containsExactly(1, 7);
        assertThat(sql.queryForList("select amount from line", Integer.class)).containsExactlyInAnyOrder(3, 0);
    }

    @Test
    void unflushedChangesOfACollectionAreKept() {
        Cart cart = view.find(Cart.class, 1);
        cart.lines.removeIf(line -> line.id == 1);
        sql.update("insert into line (id, amount, cart_id) values (3, 0, 1)");
        carts.change(() -> assertThat(cart.lines).extracting(line -> line.id).containsExactly(2));
    }

    @Test
    void aChangeOfAStaleEntityFailsWithTheCause() {
        view.find(Cart.class, 1).total++;
        sql.update("update cart set total = 5");
        assertThatThrownBy(() -> carts.change(() -> view.find(Cart.class, 1).total++))
                .isInstanceOf(OptimisticLockingFailureException.class)
                .hasMessageContainingAll("loaded before the lock", "Cart id=1");
        assertThat(totals()).containsExactly(5, 5);
    }

    @Test
    void aConvertedValueWithoutEqualsIsComparedByItsColumn() {
        sql.update("update cart set note = 'old'");
        Cart cart = view.find(Cart.class, 1);
        carts.change(() -> cart.total++);
        carts.change(() -> cart.total++);
        cart.note.text = "new";
        carts.change(() -> cart.total++);
        assertThat(totals()).containsExactly(3, 0);
        assertThat(sql.queryForList("select note from cart order by id", String.class))
                .containsExactly("new", "old");
    }

    @Test
    void aDeletedRowIsNotFoundButStaysInItsCollection() {
        Cart cart = view.find(Cart.class, 1);
        assertThat(cart.lines).hasSize(2);
        assertThat(view.find(Cart.class, 2)).isNotNull();
        sql.execute("update line set id = 3 where id = 1; delete from cart where id = 2");
        carts.change(() -> {
            assertThat(cart.lines).extracting(line -> line.id).containsExactlyInAnyOrder(1, 2);
            assertThat(view.find(Cart.class, 2)).isNull();
            cart.total++;
        });
        assertThat(totals()).containsExactly(1);
    }

    @Test
    void theGuardRefusesAnOlderTokenInAJpaTransaction() {
        carts.guarded();
        sql.update("update locker_guard set token = ?", Long.MAX_VALUE);
        assertThatThrownBy(carts::guarded).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void aListOfEntitiesIsComparedInBatches() {
        sql.execute("insert into cart (id, total, note, city) select x, 0, 'n', 'c' from system_range(3, 50);"
                + " insert into line (id, amount, cart_id) select x, 0, x from system_range(3, 50);"
                + " insert into cart_tags (cart_id, tags) select id, 't' from cart");
        sql.update("insert into slot (aisle, shelf, filled, cart_id) select 1, id, now(), id from cart");
        assertThat(view.createQuery("from slot", Slot.class).getResultList()).hasSize(50);
        List<Cart> all = view.createQuery("from cart order by id", Cart.class).getResultList();
        assertThat(all).allMatch(cart -> cart.lines.size() + cart.tags.size() > 0);
        sql.update("update cart set total = 5 where id = 2");
        var statistics = factory.unwrap(SessionFactory.class).getStatistics();
        statistics.setStatisticsEnabled(true);
        assertRefused(() -> {
            assertThat(statistics.getPrepareStatementCount()).isBetween(1L, 8L);
            all.get(1).total++;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"city", "note"})
    void embeddedAndConvertedColumnsAreChecked(String column) {
        Cart cart = view.find(Cart.class, 2);
        sql.update("update cart set " + column + " = 'new' where id = 2");
        assertRefused(() -> cart.total++);
    }

    private void insertBin(int id, String column, int place) {
        sql.update(
                "insert into bin (id, amount, changed, " + column
                        + ", place) values (?, 0, '2030-01-01 00:00:00.000100', 1, ?)",
                id,
                place);
    }

    @Test
    void theInverseSideOfAnAssociationIsLeftAlone() {
        insertBin(1, "rack_id", 0);
        insertBin(2, "rack_id", 1);
        Rack rack = view.find(Rack.class, 1);
        assertThat(rack.bins).hasSize(2);
        sql.update("update bin set place = 1 - place");
        insertBin(3, "labelled_id", 0);
        carts.change(() -> {
            assertThat(rack.bins).extracting(bin -> bin.id).containsExactly(1, 2);
            assertThat(rack.label).isNull();
        });
    }

    @Test
    void aStaleTimestampVersionFails() {
        insertBin(1, "rack_id", 0);
        Bin bin = view.find(Bin.class, 1);
        sql.update("update bin set amount = 5, changed = '2030-01-01 00:00:00.001'");
        assertThatThrownBy(() -> carts.change(() -> bin.amount++))
                .isInstanceOf(OptimisticLockingFailureException.class);
        assertThat(sql.queryForObject("select amount from bin", Integer.class)).isEqualTo(5);
    }

    @Test
    void anArrayThatAnotherWriterHasChangedFailsTheCall() {
        sql.update("insert into rack_sizes (rack_id, sizes_order, sizes) values (1, 0, 0)");
        Rack rack = view.find(Rack.class, 1);
        carts.change(() -> rack.sizes[0]++);
        sql.update("update rack_sizes set sizes = sizes + 5");
        assertThatThrownBy(() -> carts.change(() -> rack.sizes[0]++))
                .isInstanceOf(OptimisticLockingFailureException.class)
                .hasMessageContaining("Rack id=1");
        assertThat(sql.queryForObject("select sizes from rack_sizes", Integer.class))
                .isEqualTo(6);
    }

    @Test
    void anEntityWithoutATableIsLeftAlone() {
        sql.execute("drop table report");
        Object report = view.createNativeQuery("select 1 as id, 7 as total", Report.class)
                .getSingleResult();
        Cart cart = view.find(Cart.class, 1);
        carts.change(() -> cart.total += ((Report) report).total);
        assertThat(totals()).containsExactly(7, 0);
    }

    @Test
    void anImmutableEntityDoesNotFailTheCall() {
        Receipt receipt = new Receipt();
        new TransactionTemplate(APPLICATION.bean(JpaTransactionManager.class)).executeWithoutResult(status -> {
            view.persist(receipt);
            view.flush();
            sql.update("update receipt set total = 1");
            carts.change(() -> {});
        });
        sql.update("update receipt set total = 5");
        carts.change(() -> assertThat(view.find(Receipt.class, 0).total).isZero());
    }

    @Test
    void aChangeInsideAnOutdatedValueFails() {
        sql.update("update cart set note = 'old'");
        Note note = view.find(Cart.class, 1).note;
        sql.update("update cart set note = 'newer'");
        assertThatThrownBy(() -> carts.change(() -> note.text += view.find(Cart.class, 1).total))
                .isInstanceOf(OptimisticLockingFailureException.class);
    }
}
