package io.locker.jdbc.portable;

import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.connection.StatementCache;
import io.locker.jdbc.connection.StatementCache.Execution;
import io.locker.jdbc.product.PostgresSafeguards;
import io.locker.spi.VersionedStore.Item;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@link PostgresSafeguards} in the portable store. Each is part of the statement that it protects, so it costs no
 * request, and leaves nothing in a pooled session.
 */
final class PortablePostgres implements Safeguards {
    private static final int MAX_CONFIRMED = 10_000;
    private static final String IS_STANDBY = "pg_is_in_recovery()";
    private static final String SAFE_COMMIT = PostgresSafeguards.SYNCHRONOUS + ", " + PostgresSafeguards.WARNED;

    /** A cancelled wait for the standbys makes a write visible, so its first reader waits for them again. */
    private static final String CONFIRM = "case when item_version <> ? and " + PostgresSafeguards.WAITS_FOR_STANDBYS
            + " then concat(" + SAFE_COMMIT + ", " + PostgresSafeguards.EMPTY_WRITE + ") end";

    private static final String MAY_CONFIRM = """
            select bool_and(has_function_privilege(oid, 'execute'))::text
            from pg_catalog.pg_proc where proname = 'pg_logical_emit_message'""";

    private final boolean mayConfirm;
    private final Map<String, String> confirmedVersions = new ConcurrentHashMap<>();

    private PortablePostgres(boolean mayConfirm) {
        this.mayConfirm = mayConfirm;
    }

    static PortablePostgres of(Connection connection) throws SQLException {
        return new PortablePostgres(
                Connections.queryText(connection, MAY_CONFIRM).equals("true"));
    }

    @Override
    public <T> T atPrimary(StatementCache statements, SqlStatement query, Execution<T> execution) throws SQLException {
        return query.withText(PostgresSafeguards.AT_PRIMARY + query.text()).run(statements, statement -> {
            T result = execution.run(statement);
            PostgresSafeguards.refuseUnconfirmed(statement);
            return result;
        });
    }

    @Override
    public <T> List<T> select(StatementCache statements, SqlStatement query, Row<T> reader) throws SQLException {
        return atPrimary(
                statements, PrimaryQuery.of(query, IS_STANDBY), statement -> PrimaryQuery.rows(statement, reader));
    }

    @Override
    public List<Item> get(StatementCache statements, SqlStatement query, String key) throws SQLException {
        if (!needsConfirmation(key)) {
            return select(statements, query, ItemTable::item);
        }
        SqlStatement confirming = PrimaryQuery.of(query, CONFIRM + ", " + IS_STANDBY)
                .withFirstParameter(confirmedVersions.getOrDefault(key, ""));
        List<Item> items =
                atPrimary(statements, confirming, statement -> PrimaryQuery.rows(statement, ItemTable::item));
        items.forEach(item -> confirmed(key, item.version()));
        return items;
    }

    /** Only the key of a lock can show a grant. Any other read takes effect through a later write. */
    private boolean needsConfirmation(String key) {
        return mayConfirm && key.startsWith("l");
    }

    @Override
    public int change(StatementCache statements, SqlStatement write) throws SQLException {
        SqlStatement safe = write.withText(write.text() + " returning " + SAFE_COMMIT);
        return atPrimary(statements, safe, statement -> SqlStatement.rows(statement, row -> true))
                .size();
    }

    @Override
    public void confirmed(String key, String version) {
        if (needsConfirmation(key)) {
            if (confirmedVersions.size() >= MAX_CONFIRMED) {
                confirmedVersions.clear();
            }
            confirmedVersions.put(key, version);
        }
    }
}
