package io.locker.jdbc.choice;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.internal.sql.SqlProduct.Lookalike;
import io.locker.jdbc.choice.StoreCatalog.Table;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.ProductName;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stores that a database has under one prefix. This class alone decides which kind a client uses:
 *
 * <ol>
 *   <li>A store that exists stays in use, and no client creates the other kind, unless it was told a schema of its own.
 *       Sessions and locks do not matter, because an idle client has none, and a store's tokens and values outlast
 *       them.
 *   <li>A database without a store gets the native one, if Locker has one for the product.
 *   <li>Both kinds in one schema are refused. Stores in different schemas may belong to unrelated applications, so they
 *       only cause a warning, and none for a client that was told its schema.
 * </ol>
 *
 * <p>An empty portable table beside a native store does not count, because each portable client leaves a row when it
 * opens. Instances are immutable.
 *
 * <p>Counting only stores with live sessions would let two cron jobs take turns in different stores. A missing
 * privilege does not select the portable store, or the first user to connect would decide for all others.
 *
 * <p>The URL cannot decide, because any driver can reach any compatible server. A marker table would not work either:
 * existing databases lack it, and restricted users could not add it.
 */
public final class StoreSurvey {
    private static final System.Logger LOG = System.getLogger(StoreSurvey.class.getName());

    private static final String SELECT_PORTABLE =
            "Select the portable store, with store=portable in a postgresql: or mysql: address, locker.store=portable"
                    + " in a jdbc: address or in Quarkus, locker.options.store=portable in Spring Boot, or"
                    + " JdbcOptions.";

    private static final String OTHER_SCHEMAS =
            "Another schema of the database has lock tables under this prefix, and locks in different schemas do not"
                    + " exclude each other.";
    private static final String NAME_SCHEMA =
            "Name the schema in each client: the same one to share locks, or its own to keep them apart. Put it before"
                    + " the prefix, as in locker.prefix=app.locker; on PostgreSQL, set currentSchema for the portable"
                    + " store, or schema for the native one.";

    /** Why a client must not open a store. */
    private enum Objection {
        BOTH_EXIST(
                "The database has a native and a portable store under this prefix, whose locks do not exclude each"
                        + " other.",
                "Stop the clients of one store, drop its tables, and let them use the other."),
        NATIVE_EXISTS(
                "The database keeps the locks of this prefix in the native store, which the portable store would not"
                        + " exclude.",
                "Do not select the portable store. For separate locks, name another schema or prefix."),
        PORTABLE_EXISTS(
                "The database keeps the locks of this prefix in the portable store, which the native store would not"
                        + " exclude.",
                SELECT_PORTABLE
                        + " If no client uses its table, drop it instead. For separate locks, name another schema"
                        + " or prefix."),
        LOOKALIKE("This product lacks functions that Locker's native store needs.", SELECT_PORTABLE);

        private final String problem;
        private final String fix;

        Objection(String problem, String fix) {
            this.problem = problem;
            this.fix = fix;
        }
    }

    private final StoreName store;
    private final StoreCatalog catalog;
    private final @Nullable Lookalike lookalike;
    private final List<Table> tables;

    private StoreSurvey(StoreName store, StoreCatalog catalog, @Nullable Lookalike lookalike, List<Table> tables) {
        this.store = store;
        this.catalog = catalog;
        this.lookalike = lookalike;
        this.tables = tables;
    }

    /** Reads the catalog on a connection in autocommit mode. */
    public static StoreSurvey of(Connection connection, SqlProduct product, StoreName store) throws SQLException {
        StoreCatalog catalog = StoreCatalog.of(connection, product, store);
        List<Table> found = catalog.read(connection);
        boolean hasNative = found.stream().anyMatch(table -> table.kind() == StoreKind.NATIVE);
        List<Table> inUse = new ArrayList<>();
        for (Table table : found) {
            if (!hasNative || table.kind() == StoreKind.NATIVE || mayHaveRows(connection, catalog, table)) {
                inUse.add(table);
            }
        }
        return new StoreSurvey(
                store, catalog, ProductName.lookalike(connection, product).orElse(null), inUse);
    }

    public static boolean hasNativeStore(SqlProduct product) {
        return product == SqlProduct.POSTGRESQL || product == SqlProduct.MYSQL;
    }

    private static boolean mayHaveRows(Connection connection, StoreCatalog catalog, Table table) throws SQLException {
        try {
            return !Connections.queryText(connection, catalog.atPrimary("select 1 from " + table.name() + " limit 1"))
                    .isEmpty();
        } catch (SQLException e) {
            return switch (SqlFailure.of(e)) {
                case DENIED -> true;
                case NO_TABLE -> false;
                default -> throw e;
            };
        }
    }

    /** Returns the existing store that this client uses if it opens the given kind. */
    private Optional<Table> own(StoreKind kind) {
        return tables.stream()
                .filter(table -> table.kind() == kind && table.reached())
                .findFirst();
    }

    private boolean has(StoreKind kind) {
        return own(kind).isPresent();
    }

    /** A portable table outside the search path is not chosen, because this client would create a second one. */
    private StoreKind choice() {
        if (!hasNativeStore(catalog.product()) || !catalog.qualifier().isEmpty()) {
            return StoreKind.PORTABLE;
        }
        boolean portable = tables.isEmpty() ? lookalike != null : !has(StoreKind.NATIVE) && has(StoreKind.PORTABLE);
        return portable ? StoreKind.PORTABLE : StoreKind.NATIVE;
    }

    private Optional<Objection> objectionTo(StoreKind kind) {
        if (sharesSchemaWithOtherKind(kind)) {
            return Optional.of(Objection.BOTH_EXIST);
        }
        if (has(kind)) {
            return Optional.empty();
        }
        if (tables.stream().anyMatch(table -> table.kind() != kind && catalog.isObstacle(table))) {
            return Optional.of(kind == StoreKind.NATIVE ? Objection.PORTABLE_EXISTS : Objection.NATIVE_EXISTS);
        }
        return kind == StoreKind.NATIVE && lookalike != null ? Optional.of(Objection.LOOKALIKE) : Optional.empty();
    }

    private boolean sharesSchemaWithOtherKind(StoreKind kind) {
        return has(StoreKind.NATIVE)
                && tables.stream()
                        .filter(table -> table.kind() == StoreKind.PORTABLE && table.sharesSchema())
                        .anyMatch(table -> kind == StoreKind.NATIVE || table.reached());
    }

    /** Returns whether this client may miss the locks of another schema without its user's intent. */
    private boolean mayMissOtherSchemas(StoreKind kind) {
        // A search path that leads to a portable table shows no intent to use the native store.
        boolean passesOverTable = kind == StoreKind.NATIVE && has(StoreKind.PORTABLE);
        boolean told = passesOverTable ? store.namesSchema() : catalog.toldSchema();
        return !told && objectionTo(kind).isEmpty() && tables.size() > (has(kind) ? 1 : 0);
    }

    /** Logs a warning if other schemas have stores. A client calls this method once, when it opens. */
    public void warnOfOtherSchemas(StoreKind kind) {
        if (mayMissOtherSchemas(kind)) {
            LOG.log(Level.WARNING, otherSchemas(kind) + " hint=" + NAME_SCHEMA);
        }
    }

    private String otherSchemas(StoreKind kind) {
        return OTHER_SCHEMAS
                + fields()
                + own(kind).map(table -> " using=" + table.name()).orElse("");
    }

    /**
     * Ends the opening of a portable store that nobody has selected, if the choice is the native one. A client stays
     * with its portable table beside another schema's native store, because its application's other clients use that
     * table.
     */
    public void yieldToNative() {
        boolean stays =
                has(StoreKind.PORTABLE) && objectionTo(StoreKind.PORTABLE).isEmpty();
        if (choice() == StoreKind.NATIVE && !stays) {
            throw BackendUnavailableException.lasting(
                    "This database gets the native store." + fields(), new OtherStore(catalog.product()));
        }
    }

    /**
     * Refuses a kind of store that would be a second set of locks, or cannot work. A client that only inspects locks
     * may open either of two existing stores, so that an operator can find out which to keep.
     *
     * @throws BackendUnavailableException with the cause {@link OtherStore} if the native store is refused in favour of
     *     the portable one
     */
    public void require(StoreKind kind, Policy policy) {
        objectionTo(kind).ifPresent(objection -> {
            String message = objection.problem + fields() + " hint=" + objection.fix;
            if (objection != Objection.BOTH_EXIST || policy.installs()) {
                boolean yields = kind == StoreKind.NATIVE && choice() == StoreKind.PORTABLE;
                throw BackendUnavailableException.lasting(message, yields ? new OtherStore(catalog.product()) : null);
            }
            LOG.log(Level.WARNING, message);
        });
    }

    /**
     * Reports to {@code locker doctor} what {@link #require} would refuse or a client would warn of, and returns
     * whether the store can be examined further.
     */
    public boolean examine(StoreKind kind, Checkup checkup) {
        Optional<Objection> found = objectionTo(kind);
        found.ifPresent(objection -> checkup.finding(
                objection == Objection.LOOKALIKE ? Check.VERSION : Check.EXCLUSION,
                objection.problem + fields(),
                objection == Objection.LOOKALIKE ? Guarantee.PROGRESS : Guarantee.LINEARIZABLE,
                objection.fix));
        if (mayMissOtherSchemas(kind)) {
            checkup.finding(Check.EXCLUSION, otherSchemas(kind), Guarantee.LINEARIZABLE, NAME_SCHEMA);
        }
        if (kind == StoreKind.PORTABLE) {
            own(kind)
                    .ifPresent(table ->
                            checkup.sound(Check.RIGHTS, "The user sees Locker's table. table=" + table.name()));
        }
        return found.isEmpty() || has(kind);
    }

    private String fields() {
        return " prefix=" + catalog.name() + (lookalike == null ? "" : " product=" + lookalike)
                + (tables.isEmpty()
                        ? ""
                        : " found=" + tables.stream().map(Table::name).toList());
    }
}
