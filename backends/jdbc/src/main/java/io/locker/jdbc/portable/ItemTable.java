package io.locker.jdbc.portable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.sql.Publications;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.choice.FirstTable;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.SchemaRepair;
import io.locker.jdbc.connection.SchemaRepair.Catalog;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.jdbc.connection.StatementCache;
import io.locker.jdbc.product.PostgresSafeguards;
import io.locker.jdbc.product.ServerQueries;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.Set;

/**
 * Creates and inspects the backend's only table. All columns are binary, so no character set changes a value, and no
 * collation changes the order of keys.
 *
 * <p>Collations reorder letters, as Danish does with {@code aa}, and Oracle takes its order from the client's locale.
 * SQL Server's driver would also send text as {@code nvarchar}, which can keep a query from using the index.
 *
 * @param inAttempt whether the caller is one of the runner's threads, which must not wait for another
 */
record ItemTable(SqlRequests requests, Database database, StoreName store, Duration timeout, boolean inAttempt)
        implements SchemaRepair.Schema {
    static final int MAX_VALUE_BYTES = 1_000_000;

    private static final System.Logger LOG = System.getLogger(ItemTable.class.getName());
    private static final String SUFFIX = "_item";
    private static final int VERSION_BYTES = 36;
    private static final Set<Integer> BINARY = Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);

    /** Identifies the database. This is the first request. */
    static ItemTable connect(SqlRequests requests, String prefix, OpenRequest request) {
        Duration timeout = request.requestTimeout();
        StoreName store =
                new StoreName(prefix, StoreName.setsSchema(request.uri().rest()));
        return new ItemTable(requests, requests.connect(timeout), store, timeout, false);
    }

    ItemTable withinAttempt() {
        return new ItemTable(requests, database, store, timeout, true);
    }

    /** Statements about the table itself, which are rare and must see its present definition, so none is kept. */
    private interface Inspection<T> {
        T run(Connection connection, int seconds) throws SQLException;
    }

    private <T> T ask(Inspection<T> inspection) {
        SqlRequests.Work<T> work = (statements, seconds) -> inspection.run(statements.connection(), seconds);
        return inAttempt ? requests.send(timeout, work) : requests.ask(timeout, work);
    }

    String name() {
        return store.prefix() + SUFFIX;
    }

    StoreSurvey survey() {
        return ask((connection, seconds) -> StoreSurvey.of(connection, database.product(), store));
    }

    boolean mayHaveNativeStore() {
        return StoreSurvey.hasNativeStore(database.product());
    }

    /** Refuses a native store that has appeared while this client opened, and warns about stores in other schemas. */
    void checkOtherStores(Policy policy) {
        if (mayHaveNativeStore() && policy.installs()) {
            StoreSurvey survey = survey();
            survey.require(StoreKind.PORTABLE, policy);
            survey.warnOfOtherSchemas(StoreKind.PORTABLE);
            return;
        }
        try {
            survey().warnOfOtherSchemas(StoreKind.PORTABLE);
        } catch (LockException e) {
            LOG.log(Level.DEBUG, "The catalog did not show whether other schemas have lock tables.", e);
        }
    }

    ServerQueries queries() {
        String route = database.product() == SqlProduct.POSTGRESQL ? PostgresSafeguards.AT_PRIMARY : "";
        return query -> ask((connection, seconds) -> SqlStatement.of(route + query)
                .run(StatementCache.none(connection), statement -> SqlStatement.rows(statement, ServerQueries::texts)));
    }

    Publications publications() {
        return Publications.ofTable(name(), definition(database.product(), store.prefix()));
    }

    void requireSupportedServer() {
        database.safeguards().requireSupported(queries());
    }

    /** Reads a row that begins with the table's columns. */
    static Item item(ResultSet row) throws SQLException {
        String key = new String(row.getBytes(1), UTF_8);
        String version = new String(row.getBytes(2), UTF_8);
        return new Item(key, new String(row.getBytes(3), UTF_8), version);
    }

    static String definition(SqlProduct product, String prefix) {
        return "create table " + prefix + SUFFIX + " (item_key " + product.keyType(VersionedStore.MAX_KEY_LENGTH)
                + " not null primary key, item_version " + product.keyType(VERSION_BYTES)
                + " not null, item_value " + product.valueType(MAX_VALUE_BYTES) + " not null)"
                + product.tableOptions();
    }

    /** Returns the definition with a condition that the table is missing, if every version of the product has one. */
    static String repeatableDefinition(SqlProduct product, String prefix) {
        String definition = definition(product, prefix);
        return switch (product) {
            case H2, HSQLDB, MYSQL, POSTGRESQL, SQLITE ->
                definition.replaceFirst("create table", "create table if not exists");
            case SQLSERVER -> "if object_id('" + prefix + SUFFIX + "') is null " + definition;
            default -> definition;
        };
    }

    /** Returns whether the table exists. Refuses one that was created with other types. */
    boolean exists() {
        SqlStatement query =
                SqlStatement.of("select item_key, item_version, item_value from " + name() + " where 1 = 0");
        try {
            return ask((connection, seconds) ->
                    database.safeguards().atPrimary(StatementCache.none(connection), query, this::requireColumns));
        } catch (BackendUnavailableException e) {
            if (isMissing(e)) {
                return false;
            }
            throw e;
        }
    }

    private boolean requireColumns(PreparedStatement query) throws SQLException {
        try (ResultSet none = query.executeQuery()) {
            requireBinary(none.getMetaData(), 1, VersionedStore.MAX_KEY_LENGTH);
            requireBinary(none.getMetaData(), 2, VERSION_BYTES);
            requireBinary(none.getMetaData(), 3, MAX_VALUE_BYTES);
            return true;
        }
    }

    /** Some drivers report no length for a large object. */
    private void requireBinary(ResultSetMetaData columns, int column, int bytes) throws SQLException {
        int length = columns.getPrecision(column);
        boolean tooShort = columns.getColumnType(column) == Types.VARBINARY && length > 0 && length < bytes;
        if (tooShort || !BINARY.contains(columns.getColumnType(column))) {
            throw new SQLException(
                    "A column of Locker's table is not binary or too short; create the table again. column="
                            + columns.getColumnName(column) + " sql=" + definition(database.product(), store.prefix()),
                    SqlFailure.UNUSABLE_STATE);
        }
    }

    @Override
    public boolean isMissing(LockException e) {
        return SqlErrors.isCausedBy(e, SqlFailure.NO_TABLE) || SqlErrors.isCausedBy(e, SqlFailure.NO_SCHEMA);
    }

    @Override
    public Catalog inspect() {
        return exists() ? new Catalog(true, "", false) : new Catalog(false, tablesDigest(), false);
    }

    private String tablesDigest() {
        return ask((connection, seconds) -> {
            try (ResultSet tables = connection
                    .getMetaData()
                    .getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] {"TABLE"})) {
                long digest = 0;
                while (tables.next()) {
                    digest += tables.getString("TABLE_NAME").hashCode();
                }
                return Long.toString(digest);
            }
        });
    }

    @Override
    public void install() {
        create();
        if (mayHaveNativeStore()) {
            survey().require(StoreKind.PORTABLE, Policy.INSTALL);
        }
        if (database.product() == SqlProduct.POSTGRESQL) {
            publications().warn(queries()::rows);
        }
    }

    /** Products report a lost race for the creation in many ways, so any failure is followed by another look. */
    private void create() {
        String sql = definition(database.product(), store.prefix());
        try {
            ask((connection, seconds) -> {
                FirstTable.of(connection, database.product(), store, StoreKind.PORTABLE)
                        .create(connection, seconds, sql);
                return true;
            });
        } catch (LockException e) {
            if (exists()) {
                return;
            }
            if (e instanceof NotPermittedException || SqlErrors.isCausedBy(e, SqlFailure.NO_TABLE)) {
                throw new NotPermittedException(
                        "This user may not create Locker's table; have an administrator create it, and grant select,"
                                + " insert, update and delete on it. "
                                + requests.errors().server() + " sql=" + sql,
                        e.getCause());
            }
            if (SqlErrors.isCausedBy(e, SqlFailure.UNUSABLE)) {
                throw BackendUnavailableException.lasting(
                        "The database rejects the definition of Locker's table; create it with binary types that the"
                                + " database has. sql=" + sql + " detail=" + e.getMessage(),
                        e.getCause());
            }
            throw e;
        }
    }
}
