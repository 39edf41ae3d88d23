package io.locker.internal.sql;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The publications of PostgreSQL that tables of Locker join unasked: those {@code FOR ALL TABLES}, and those {@code FOR
 * TABLES IN SCHEMA}. They only cause advice, because a publisher cannot see which tables its readers have or need.
 *
 * <p>Taking the tables out of the publication would not revive a subscriber, because a change is decoded with the
 * publication of its time. Tables with rows would make the subscriber's first copy fail on duplicate keys.
 */
public final class Publications {
    private static final String ADVICE = "A publication includes Locker's tables, so a subscriber that lacks them stops"
            + " applying all changes; create them there without rows, and run ALTER SUBSCRIPTION ... REFRESH"
            + " PUBLICATION once they exist here. Readers such as Debezium need nothing. publications=";

    /** An error would abort the caller's transaction. PostgreSQL 14 lacks the second catalog. */
    private static final String READABLE = """
            select (has_table_privilege(to_regclass('pg_catalog.pg_publication')::oid, 'select') is true)::text,
              (has_table_privilege(to_regclass('pg_catalog.pg_publication_namespace')::oid, 'select') is true)::text""";

    private static final String JOINED = """
            select pubname::text, quote_ident(target) from pg_catalog.pg_publication p, (select @schema@ as target) s
            where target is not null and @condition@ and (puballtables or @schemas@) order by 1""";

    private static final String LISTS_SCHEMA = """
            exists (select from pg_catalog.pg_publication_namespace join pg_catalog.pg_namespace n on n.oid = pnnspid
              where pnpubid = p.oid and nspname = target)""";

    private static final String TABLES_NAMED =
            "select nspname::text from pg_catalog.pg_class t join pg_catalog.pg_namespace n on n.oid = relnamespace"
                    + " where relname = ";

    /** The tables that the module of the guards creates by default. */
    private static final String GUARD_TABLES = "create table if not exists locker_guard (resource text primary key,"
            + " token bigint not null, seen_at bigint not null) with (fillfactor = 50); create table if not exists"
            + " locker_merged (resource text not null, client varchar(64) not null, answered bigint not null,"
            + " outcomes text not null, seen_at bigint not null, primary key (resource, client))";

    /** Runs queries on PostgreSQL. */
    public interface Queries {
        /** Returns the rows of a query with two columns. */
        List<List<String>> rows(String query) throws SQLException;
    }

    private final String query;
    private final UnaryOperator<String> creation;

    private Publications(String schema, String condition, UnaryOperator<String> creation) {
        query = JOINED.replace("@schema@", schema).replace("@condition@", condition);
        this.creation = creation;
    }

    /** Returns those of the tables in a schema, which need not exist yet. The command creates them on a subscriber. */
    public static Publications ofSchema(String schema, String command) {
        return new Publications("'" + schema + "'::text", "true", quoted -> command);
    }

    /** Returns those of the table that a plain SQL name leads to, or else of the one that it would create. */
    public static Publications ofTable(String table, String definition) {
        String visible = TABLES_NAMED + literal(table) + " and pg_table_is_visible(t.oid)";
        return of(table, "coalesce((" + visible + "), current_schema()::text)", "true", definition);
    }

    /** Returns those of the guards' tables with their default names, which need not exist yet. */
    public static Publications ofGuards() {
        return ofTable("locker_guard", GUARD_TABLES);
    }

    /** Returns those of the table that {@code create table if not exists} would create; none if it exists. */
    public static Publications ofNewTable(String table, String definition) {
        return of(table, "current_schema()::text", "target not in (" + TABLES_NAMED + literal(table) + ")", definition);
    }

    private static Publications of(String table, String defaultSchema, String condition, String definition) {
        int dot = table.indexOf('.');
        return new Publications(
                dot < 0 ? defaultSchema : literal(table.substring(0, dot)) + "::text",
                condition,
                schema ->
                        "create schema if not exists " + schema + "; set search_path = " + schema + "; " + definition);
    }

    /** Quotes the last part of a name, as the catalog spells it. */
    private static String literal(String name) {
        return "'" + name.substring(name.indexOf('.') + 1).toLowerCase(Locale.ROOT) + "'";
    }

    /** Returns the problem and its remedy, for the given publications and the means to create the tables. */
    public static String advice(String publications, String creation) {
        return ADVICE + publications + " create=" + creation;
    }

    /** Returns the problem and its remedy; empty if there is no such publication, or this user cannot see any. */
    public Optional<String> advice(Queries queries) throws SQLException {
        List<String> readable = queries.rows(READABLE).getFirst();
        if (!Boolean.parseBoolean(readable.getFirst())) {
            return Optional.empty();
        }
        List<List<String>> rows = queries.rows(
                query.replace("@schemas@", Boolean.parseBoolean(readable.get(1)) ? LISTS_SCHEMA : "false"));
        List<String> names = rows.stream().map(row -> row.getFirst()).toList();
        return rows.stream().findFirst().map(row -> advice(names.toString(), creation.apply(row.get(1))));
    }

    /** Logs the advice as a warning, if there is any. Never fails. */
    public void warn(Queries queries) {
        System.Logger log = System.getLogger(Publications.class.getName());
        try {
            advice(queries).ifPresent(advice -> log.log(Level.WARNING, advice));
        } catch (SQLException | RuntimeException e) {
            log.log(Level.DEBUG, "The catalog did not show whether a publication includes Locker's tables.", e);
        }
    }
}
