package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The operations on the guard's table, within the transaction of one connection. Not public API. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class GuardTable {
    /** The tables and stores in memory for which {@link #admitHolds} keeps rows. Only this process uses those. */
    private static final Set<List<String>> WITH_OWN_ROWS = ConcurrentHashMap.newKeySet();

    private final Statements statements;
    private final Dialect dialect;
    private final String table;
    private final boolean endsFrozenTransactions;

    /**
     * Identifies the database.
     *
     * @param guard names the table
     * @param statements the connection
     * @throws SQLException if the guard does not support the database
     */
    public GuardTable(JdbcGuard guard, Statements statements) throws SQLException {
        this.statements = statements;
        dialect = Dialect.of(statements);
        table = guard.table();
        endsFrozenTransactions = guard.endsFrozenTransactions();
    }

    /** {@return the statements that create the table} */
    public String script() {
        return dialect.schema(table) + ";\n" + dialect.addMissingFloor(table) + ";\n";
    }

    /**
     * Creates the table unless it exists.
     *
     * @throws SQLException if the database fails
     */
    public void create() throws SQLException {
        new TableCreation(statements, dialect).createGuardTable(table);
    }

    /**
     * Accepts holds of one client for the resources that are named after their locks. Each store in memory has rows of
     * its own, which neither obey nor raise the floor, so that a test can share the table with an application.
     *
     * @param holds which are checked in the order of their names
     * @param waitTime what is left of the call's wait time; null for the wait time with which the holds were acquired
     * @throws SQLException if the database fails
     */
    public void admitHolds(List<Hold> holds, @Nullable Duration waitTime) throws SQLException {
        if (table == null) {
            return; // the guard is a mock
        }
        String id = memoryIdOf(holds);
        if (id != null) {
            WITH_OWN_ROWS.add(List.of(table, id));
        }
        List<Offer> offers = offersOf(holds);
        try (LimitedStatements limited = LimitedStatements.open(statements, WaitLimit.of(holds, waitTime))) {
            check(limited, id, true).admit(offers);
        } catch (StaleTokenException e) {
            throw explain(e, holds, table);
        }
        if (id != null && dialect.product() == SqlProduct.POSTGRESQL) {
            // The trigger knows a resource by its name, which the rows of a store in memory do not have.
            PostgresTrigger.show(statements, offers);
        }
    }

    /** Returns the offers for the resources that are named after the locks, in the order of the names. */
    static List<Offer> offersOf(List<Hold> holds) {
        return holds.stream()
                .sorted(Comparator.comparing(Hold::name))
                .map(Offer::of)
                .toList();
    }

    private static @Nullable String memoryIdOf(List<Hold> holds) {
        return holds.isEmpty()
                ? null
                : HoldOrigin.of(holds.get(0)).flatMap(HoldOrigin::memoryId).orElse(null);
    }

    /** Accepts an offer and records its token, or rejects it. */
    void admit(Offer offer, WaitLimit limit) throws SQLException {
        try (LimitedStatements limited = LimitedStatements.open(statements, limit)) {
            check(limited, null, false).admit(List.of(offer));
        }
    }

    /**
     * Also accepts holds in memory at the rows that {@link #admitHolds} uses, if that has ever got one of their store.
     */
    void admit(List<Offer> offers, List<Hold> holds) throws SQLException {
        String id = memoryIdOf(holds);
        try (LimitedStatements limited = LimitedStatements.open(statements, WaitLimit.of(holds, null))) {
            if (id != null && WITH_OWN_ROWS.contains(List.of(table, id))) {
                check(limited, id, false).admit(offers);
            }
            check(limited, null, false).admit(offers);
        }
    }

    /** Accepts offers only if the transaction's snapshot contains the last check of each resource. */
    void admitWithSnapshot(List<Offer> offers) throws SQLException {
        try (LimitedStatements limited = LimitedStatements.open(statements, WaitLimit.DEFAULT)) {
            check(limited, null, true).admit(offers);
        }
    }

    private BatchCheck check(LimitedStatements limited, @Nullable String memoryId, boolean checksSnapshot) {
        BatchSql sql = new BatchSql(dialect, table);
        FrozenTransactions frozen =
                new FrozenTransactions(limited, table, endsFrozenTransactions ? limited.holds() : List.of());
        return new BatchCheck(new TokenCheck(limited, sql, frozen, memoryId), limited, sql, checksSnapshot);
    }

    /** Explains a refusal with the hold whose lock has the name of the resource. */
    static StaleTokenException explain(StaleTokenException refusal, List<Hold> holds, String table) {
        return holds.stream()
                .filter(hold -> hold.name().value().equals(refusal.resource()))
                .findFirst()
                .map(hold -> explain(refusal, hold, table))
                .orElse(refusal);
    }

    /** Returns a refusal unchanged, unless the hold's backend confirms that there has been no later holder. */
    static StaleTokenException explain(StaleTokenException refusal, Hold hold, String table) {
        if (!isConfirmed(hold)) {
            return refusal;
        }
        return new StaleTokenException(
                "The hold is valid, but the guard has a greater token that the backend never issued for this lock, so"
                        + " nothing was changed; if another lock guards the same resource, use one lock for it, and"
                        + " only if the locks have moved to another backend or namespace, stop all instances that use"
                        + " the old one, and then run the reset once. table=" + table
                        + " reset=\"update " + table + " set token = 0\"",
                new Offer(refusal.resource(), refusal.offered()),
                refusal.seen());
    }

    /** Asks the backend of a valid hold whether it has had no successor. */
    static boolean isConfirmed(Hold hold) {
        return HoldOrigin.of(hold).filter(origin -> origin.confirms(hold)).isPresent();
    }

    OptionalLong seen(String resource) throws SQLException {
        return TokenCheck.first(statements.query(1, dialect.look(table), resource));
    }
}
