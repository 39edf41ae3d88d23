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
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.rowset.serial.SerialBlob;
import org.hibernate.Hibernate;
import org.hibernate.annotations.Any;
import org.hibernate.annotations.AnyDiscriminatorValue;
import org.hibernate.annotations.AnyKeyJavaClass;
import org.hibernate.annotations.DynamicUpdate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The property {@code locker.refresh-entities}, and the rules that the column copy keeps. */
@Tag("ci")
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class LockedJpaCopyTest {
    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication(
            "jdbc:h2:mem:" + UUID.randomUUID(),
            true,
            List.of(Auction.class, Login.class, Scan.class, Ledger.class, Memo.class));

    @AutoClose
    private final LoggedWarnings deprecations = new LoggedWarnings("io.locker.spring.deprecation");

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    private final JpaApplication.Service service = APPLICATION.newService(Map.of());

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

    private static void assertRefused(JpaApplication.Service service, Object entity, Runnable work) {
        assertThatThrownBy(() -> service.lockedTransaction(entity, work))
                .isInstanceOf(OptimisticLockingFailureException.class);
    }

    @Test
    void withThePropertyOffLockerChecksButChangesNothing() {
        var off =
                APPLICATION.newService(Map.of("locker.refresh-entities", "false", "locker.refresh-versioned", "true"));
        overtaken(Auction.class, "cents = 900", auction -> {
            off.lockedTransaction(auction, () -> assertThat(auction.bid.cents).isEqualTo(10));
            assertThat(warnings.all()).singleElement().asString().contains("Auction id=1");
            assertRefused(off, auction, () -> auction.bid.cents++);
        });
        overtaken(
                Ledger.class,
                "version = 1",
                ledger -> off.locked(ledger, () -> assertThat(ledger.version).isZero()));
        assertThat(deprecations.all()).isEmpty();
    }

    @Test
    void theFirstCopyInEachMethodWarnsUnlessThePropertyIsSet() {
        var on = APPLICATION.newService(Map.of("locker.refresh-entities", "true"));
        overtaken(
                Auction.class,
                "cents = 11",
                auction ->
                        on.locked(auction, () -> assertThat(auction.bid.cents).isEqualTo(11)));
        overtaken(Auction.class, "cents = cents", auction -> service.locked(auction, () -> {}));
        assertThat(deprecations.all()).isEmpty();
        for (int call = 0; call < 2; call++) {
            overtaken(Auction.class, "cents = cents + 1", auction -> service.locked(auction, () -> {}));
            overtaken(Auction.class, "cents = cents + 1", auction -> service.lockedTransaction(auction, () -> {}));
        }
        assertThat(deprecations.all())
                .hasSize(2)
                .allSatisfy(text ->
                        assertThat(text).contains("Auction id=1", "hash code", "locker.refresh-entities=false"));
    }

    @Test
    void theCopyReplacesAnEmbeddable() {
        overtaken(Auction.class, "cents = 900", auction -> {
            Money quoted = auction.bid;
            service.lockedTransaction(
                    auction, () -> assertThat(auction.bid.cents).isEqualTo(900));
            assertThat(quoted.cents).isEqualTo(10);
        });
    }

    @Test
    void aChangeOfAReplacedEmbeddableFailsTheCall() {
        overtaken(Auction.class, "cents = 900", auction -> {
            Money held = auction.bid;
            assertRefused(service, auction, () -> held.cents++);
        });
    }

    @Test
    void aRowWithAnotherForeignKeyIsCopiedWhole() {
        overtaken(
                Auction.class,
                "cents = 900, bidder_id = 2",
                auction -> service.lockedTransaction(auction, () -> {
                    assertThat(auction.bid.cents).isEqualTo(900);
                    assertThat(auction.bidder).isSameAs(APPLICATION.entities.find(Login.class, 2));
                }));
        overtaken(
                Auction.class,
                "bidder_id = null",
                auction -> service.lockedTransaction(
                        auction, () -> assertThat(auction.bidder).isNull()));
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void theEntityBehindANewForeignKeyIsRefreshedToo() {
        APPLICATION.anotherWriter("update auction set bidder_id = null");
        APPLICATION.inView(() -> {
            Auction auction = APPLICATION.entities.find(Auction.class, 1);
            APPLICATION.entities.find(Login.class, 2);
            APPLICATION.anotherWriter("update auction set bidder_id = 2", "update login set points = 5");
            service.lockedTransaction(
                    auction, () -> assertThat(auction.bidder.points).isEqualTo(5));
        });
    }

    @Test
    void aRowWithALocatorIsCopiedWhole() {
        overtaken(
                Scan.class,
                "pages = 2, content = X'0102'",
                scan -> service.lockedTransaction(scan, () -> {
                    assertThat(scan.pages).isEqualTo(2);
                    assertThat(scan.content)
                            .extracting(LockedJpaCopyTest::length)
                            .isEqualTo(2L);
                }));
        assertThat(warnings.all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"pages = 5, content = X'0102'; 62", "content = X'0102'; 22", "pages = 5; 61"})
    void aWriteKeepsTheLargeObjectOfAnotherWriter(String change, int pagesAndLength) {
        APPLICATION.inView(() -> {
            Scan scan = APPLICATION.entities.find(Scan.class, 1);
            APPLICATION.anotherWriter("update scan set " + change);
            service.lockedTransaction(scan, () -> scan.pages++);
        });
        assertThat(APPLICATION.number("select pages * 10 + octet_length(content) from scan"))
                .isEqualTo(pagesAndLength);
    }

    @Test
    void aLocatorThatTheCallerHasSetIsKept() throws SQLException {
        Blob own = new SerialBlob(new byte[3]);
        APPLICATION.inView(() -> {
            Scan scan = APPLICATION.entities.find(Scan.class, 1);
            scan.content = own;
            APPLICATION.anotherWriter("update scan set pages = 5");
            service.lockedTransaction(scan, () -> scan.pages++);
        });
        assertThat(APPLICATION.number("select pages * 10 + octet_length(content) from scan"))
                .isEqualTo(63);
    }

    @Test
    void lazyAndEmbeddedReferencesAreCopied() {
        String change = "total = 5, bytes = 2, text = 'ab', author_id = 2, editor_id = 2, subject_type = 'ledger'";
        overtaken(
                Memo.class,
                change,
                memo -> service.lockedTransaction(memo, () -> {
                    assertThat(memo.total).isEqualTo(5);
                    assertThat(memo.attachment.bytes).isEqualTo(2);
                    assertThat(memo.attachment.text)
                            .extracting(LockedJpaCopyTest::length)
                            .isEqualTo(2L);
                    assertThat(Hibernate.isInitialized(memo.editor)).isFalse();
                    assertThat(Hibernate.unproxy(memo.editor, Login.class).id).isEqualTo(2);
                    assertThat(memo.attachment.author).isSameAs(memo.editor);
                    assertThat(Hibernate.unproxy(memo.subject)).isInstanceOf(Ledger.class);
                }));
    }

    private static long length(Object locator) {
        try {
            return locator instanceof Blob bytes ? bytes.length() : ((Clob) locator).length();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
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
    void aSetterThatKeepsOldValuesPreventsTheWholeCopy() {
        overtaken(Login.class, "roles = 'guest', points = 5", login -> {
            service.lockedTransaction(login, () -> {});
            assertThat(login.granted).containsExactly("admin", "user");
            assertThat(login.points).isZero();
            assertRefused(service, login, () -> login.points++);
        });
    }

    @Test
    void accessorsThatMakeDefensiveCopiesGetTheNewRow() {
        overtaken(
                Login.class,
                "cents = 7",
                login -> service.lockedTransaction(
                        login, () -> assertThat(login.cents).isEqualTo(7)));
    }

    @Test
    void aSetterThatChangesAnotherEntityCausesNoWrite() {
        overtaken(Login.class, "grade = 3", login -> assertRefused(service, login, () -> {}));
    }
}
