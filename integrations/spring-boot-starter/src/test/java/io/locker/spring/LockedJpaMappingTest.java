package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Access;
import jakarta.persistence.AccessType;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;
import java.sql.Blob;
import java.sql.Clob;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.hibernate.Hibernate;
import org.hibernate.annotations.Any;
import org.hibernate.annotations.AnyDiscriminatorValue;
import org.hibernate.annotations.AnyKeyJavaClass;
import org.hibernate.annotations.DynamicUpdate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Whatever its mapping, Locker checks an outdated entity, and leaves it as the caller has seen it. */
@Tag("ci")
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class LockedJpaMappingTest {
    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication(
            "jdbc:h2:mem:" + UUID.randomUUID(),
            true,
            List.of(Auction.class, Login.class, Scan.class, Ledger.class, Memo.class));

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    private final JpaApplication.Service service = APPLICATION.newService();

    @Embeddable
    @Access(AccessType.FIELD)
    static class Money {
        int cents;
    }

    @Entity(name = "auction")
    static class Auction {
        @Id
        int id;

        Money bid;

        @ManyToOne
        Login bidder;
    }

    @Entity(name = "scan")
    static class Scan {
        @Id
        int id;

        int pages;
        Blob content;
    }

    @Embeddable
    record Attachment(
            int bytes,
            Clob text,
            @ManyToOne(fetch = FetchType.LAZY) Login author) {}

    @Entity(name = "memo")
    @DynamicUpdate
    static class Memo {
        @Id
        int id;

        int total;
        Attachment attachment;

        @ManyToOne(fetch = FetchType.LAZY)
        Login editor;

        @Any(fetch = FetchType.LAZY)
        @AnyKeyJavaClass(Integer.class)
        @AnyDiscriminatorValue(discriminator = "scan", entity = Scan.class)
        @AnyDiscriminatorValue(discriminator = "ledger", entity = Ledger.class)
        @Column(name = "subject_type")
        @JoinColumn(name = "subject_id")
        Object subject;
    }

    @Entity(name = "ledger")
    static class Ledger {
        @Id
        int id;

        @Version
        int version;
    }

    @Entity(name = "login")
    static class Login {
        @Id
        int id;

        int points;

        @Transient
        final Set<String> granted = new TreeSet<>();

        @Transient
        int cents;

        @Transient
        int level;

        @ManyToOne
        Login sponsor;

        @Access(AccessType.PROPERTY)
        String getRoles() {
            return String.join(",", granted);
        }

        void setRoles(String roles) {
            granted.addAll(List.of(roles.split(",")));
        }

        @Access(AccessType.PROPERTY)
        Money getCredit() {
            Money copy = new Money();
            copy.cents = cents;
            return copy;
        }

        void setCredit(Money credit) {
            cents = credit.cents;
        }

        @Access(AccessType.PROPERTY)
        int getGrade() {
            return level;
        }

        void setGrade(int grade) {
            if (sponsor != null) {
                sponsor.points += grade - level;
            }
            level = grade;
        }
    }

    @BeforeEach
    void resetRows() {
        APPLICATION.anotherWriter(
                "merge into login (id, points, roles, cents, grade, sponsor_id)"
                        + " values (2, 0, 'user', 0, 0, null), (1, 0, 'admin,user', 0, 0, 2)",
                "merge into auction (id, cents, bidder_id) values (1, 10, 1)",
                "merge into scan (id, pages, content) values (1, 1, X'01')",
                "merge into memo (id, total, bytes, text, author_id, editor_id, subject_type, subject_id)"
                        + " values (1, 0, 1, 'a', 1, 1, 'scan', 1)",
                "merge into ledger (id, version) values (1, 0)");
        APPLICATION.statements.clear();
    }

    /** Runs a request that another writer overtakes after its load, and that must write nothing. */
    private static <T> void overtaken(Class<T> type, String change, Consumer<T> request) {
        APPLICATION.inView(() -> {
            T entity = APPLICATION.entities.find(type, 1);
            APPLICATION.anotherWriter("update " + type.getSimpleName() + " set " + change + " where id = 1");
            request.accept(entity);
        });
        assertThat(APPLICATION.statements).allMatch(text -> text.startsWith("select"));
    }

    private void assertRefused(Object entity, Runnable work) {
        assertThatThrownBy(() -> service.lockedTransaction(entity, work))
                .isInstanceOf(OptimisticLockingFailureException.class);
    }

    @Test
    void anOutdatedEntityIsCheckedButNotChanged() {
        overtaken(Auction.class, "cents = 900, bidder_id = 2", auction -> {
            service.lockedTransaction(auction, () -> {
                assertThat(auction.bid.cents).isEqualTo(10);
                assertThat(auction.bidder.id).isOne();
            });
            assertThat(warnings.all()).singleElement().asString().contains("Auction id=1");
            assertRefused(auction, () -> auction.bid.cents++);
        });
        overtaken(
                Ledger.class,
                "version = 1",
                ledger ->
                        service.locked(ledger, () -> assertThat(ledger.version).isZero()));
    }

    @Test
    void aHandWrittenOptimisticCheckStillFails() {
        overtaken(
                Scan.class,
                "pages = 2",
                scan -> service.lockedTransaction(
                        scan,
                        () -> assertThat(APPLICATION.sql.update(
                                        "update scan set pages = pages + 1 where pages = ?", scan.pages))
                                .isZero()));
    }

    @Test
    void anEntityWithALocatorIsCheckedByItsOtherColumns() {
        overtaken(Scan.class, "pages = 5, content = X'0102'", scan -> assertRefused(scan, () -> scan.pages++));
    }

    @Test
    void lazyAndEmbeddedReferencesAreComparedWithoutBeingLoaded() {
        overtaken(Memo.class, "total = 5, author_id = 2, editor_id = 2, subject_type = 'ledger'", memo -> {
            service.lockedTransaction(
                    memo, () -> assertThat(Hibernate.isInitialized(memo.editor)).isFalse());
            assertThat(warnings.all()).singleElement().asString().contains("differs from its row", "Memo id=1");
            assertRefused(memo, () -> memo.total++);
        });
    }

    @Test
    void aHolderWhoseFieldDoesNotFitGetsAWarning() {
        try (EntityManager view = APPLICATION.factory.createEntityManager();
                EntityManager unused = APPLICATION.factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(APPLICATION.factory, new EntityManagerHolder(unused) {
                @Override
                public EntityManager getEntityManager() {
                    return view;
                }
            });
            service.locked(view.find(Ledger.class, 1), () -> {});
        } finally {
            TransactionSynchronizationManager.unbindResource(APPLICATION.factory);
        }
        assertThat(warnings.all()).singleElement().asString().contains("field=EntityManagerHolder.entityManager");
    }

    @Test
    void noSetterIsCalled() {
        overtaken(Login.class, "roles = 'guest', cents = 7, grade = 3", login -> {
            service.lockedTransaction(login, () -> {});
            assertThat(login.granted).containsExactly("admin", "user");
            assertThat(List.of(login.cents, login.level, login.sponsor.points)).containsOnly(0);
            assertRefused(login, () -> login.points++);
        });
    }
}
