package io.locker.jdbc.postgresql;

import static io.locker.jdbc.postgresql.PostgresInstallation.HAS_KEYS;
import static io.locker.jdbc.postgresql.PostgresInstallation.HAS_PLANNER_SETTINGS;
import static io.locker.jdbc.postgresql.PostgresInstallation.HAS_REMAINS;
import static io.locker.jdbc.postgresql.PostgresInstallation.HAS_SIGNED_WAKE_UPS;
import static io.locker.jdbc.postgresql.PostgresInstallation.IS_COMPLETE;
import static io.locker.jdbc.postgresql.PostgresInstallation.VERSION;
import static io.locker.jdbc.postgresql.PostgresInstallation.resource;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.setup.UpgradableSchema;
import io.locker.internal.sql.Publications;
import io.locker.jdbc.choice.FirstTable;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.SchemaRepair;
import io.locker.jdbc.connection.SchemaRepair.Catalog;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.product.ServerQueries;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates what a schema lacks, and refuses a schema that this version cannot use.
 *
 * <p>Installed functions keep their behaviour, so that several releases can share the tables. New checks go into the
 * calling statement.
 *
 * <p>Each migration tool splits a script into statements in its own way, and a function contains semicolons.
 * PostgreSQL's script is one {@code DO} statement whose body is an ordinary string. That costs doubled quotes, but it
 * is the only form that no tool splits.
 */
final class PostgresSchema implements UpgradableSchema {
    private static final System.Logger LOG = System.getLogger(PostgresSchema.class.getName());

    /**
     * Checks for the functions of optional.sql. A function that changes gets a new name, because installed ones stay as
     * they are.
     */
    private static final String HAS_OPTIONAL = """
            (select count(*) = 4 from pg_proc where pronamespace = to_regnamespace('@schema@')
              and proname in ('locker_swap_batch', 'locker_swap_uncontended', 'locker_delta', 'locker_splice')
              and has_function_privilege(oid, 'execute'))""";

    private static final String HAS_EPOCH = "exists (select from @schema@.locker_epoch)";

    /**
     * Times out quickly behind an open transaction, because the server would keep waiting after the client has gone.
     */
    private static final String AS_OWNER = """
            do $locker$ begin
            if (select pg_get_userbyid(relowner) = current_user from pg_class
                where oid = '@schema@.locker_lock'::regclass) then
              perform set_config('lock_timeout', '1s', true);
              perform pg_advisory_xact_lock(hashtextextended('locker schema @schema@', 0));
              if not @condition@ then
                @script@
              end if;
            end if;
            end $locker$""";

    /** Reads {@link FixedRows}. */
    private static final String FIXED_ROWS = """
            select (select version from @schema@.locker_schema), exists (select from @schema@.locker_epoch),
              exists (select from @schema@.locker_epoch where timeline <> 0) and
            """ + PostgresNewEpoch.SEQUENCE_IS_UNUSED;

    private static final String QUIET_SECONDS = Long.toString(SchemaRepair.QUIET_PERIOD.toSeconds());

    /**
     * Finds a psql or pg_restore that has just sent a definition, in the upper case of pg_dump. Another user's
     * statements are hidden, and only pg_restore counts without them.
     */
    private static final String RUNS_DUMP = """
            exists (select from pg_catalog.pg_stat_activity
              where datname = current_database() and application_name in ('psql', 'pg_restore') and coalesce(
                query_start > clock_timestamp() - interval '@quiet@ seconds'
                  and query ~ '^[[:space:]]*(CREATE|ALTER|DROP|COMMENT|SET|SELECT pg_catalog)[ .]',
                application_name = 'pg_restore'))""".replace("@quiet@", QUIET_SECONDS);

    /**
     * Finds a session that may be the reason for an incomplete schema: a psql or pg_restore that is not known to be
     * idle, or any other that has just sent a statement in the style of pg_dump.
     */
    private static final String MAY_RUN_DUMP = """
            exists (select from pg_catalog.pg_stat_activity,
                lateral (select state = 'active' or state_change > clock_timestamp() - interval '@quiet@ seconds')
                  activity (is_recent)
              where datname = current_database() and case when application_name in ('psql', 'pg_restore')
                then coalesce(is_recent, true)
                else is_recent and query ~
                  '^[[:space:]]*((CREATE|ALTER|DROP|COMMENT|COPY|INSERT) |SELECT pg_catalog|SET default_table)'
              end)""".replace("@quiet@", QUIET_SECONDS);

    /**
     * Reads the components of a {@link Catalog}, without locking Locker's tables. The command of another user's COPY is
     * hidden.
     */
    private static final String CATALOG = "select " + IS_COMPLETE + """
            , concat_ws(' ',
                (select count(*) || ' ' || max(oid) from pg_catalog.pg_class where relpersistence <> 't'),
                (select count(*) from pg_catalog.pg_proc)),
              exists (select from pg_catalog.pg_stat_activity
                  where datname = current_database() and application_name = 'pg_restore')
                or exists (select from pg_catalog.pg_stat_progress_copy
                  where datname = current_database() and command is distinct from 'COPY TO')
                or exists (select from pg_catalog.pg_stat_progress_create_index where datname = current_database())""";

    /**
     * Reads an {@link ExistingSchema}. Of Locker's objects, a restore creates locker_beat first and drops it last.
     * Liquibase leaves that function too when it drops all tables, so it alone shows no restore.
     */
    private static final String EXISTING = """
            select to_regclass('@schema@.locker_schema') is not null, current_setting('server_encoding'),
              to_regnamespace('@schema@') is not null
                and not exists (select from pg_catalog.pg_class where relnamespace = to_regnamespace('@schema@')),
              case when @keys@ then false else @dump@ or @mayDump@ and exists (select from pg_catalog.pg_proc
                where pronamespace = to_regnamespace('@schema@') and proname = 'locker_beat')
              end, @complete@, @remains@""".replace("@keys@", HAS_KEYS)
            .replace("@dump@", RUNS_DUMP)
            .replace("@mayDump@", MAY_RUN_DUMP)
            .replace("@complete@", IS_COMPLETE)
            .replace("@remains@", HAS_REMAINS);

    private final StoreName store;
    private final String schema;
    private final PostgresRequestSender calls;

    /** Whether this client has created the tables, and so has warned of their publications. */
    private volatile boolean hasCreatedTables;

    PostgresSchema(StoreName store, PostgresRequestSender calls) {
        this.store = store;
        schema = store.prefix();
        this.calls = calls;
    }

    /**
     * The contents of the two tables that should always have one row.
     *
     * @param lacksSequence whether the epoch was in use but the sequence never, as after a copy of only the rows
     */
    record FixedRows(@Nullable Integer version, boolean hasEpoch, boolean lacksSequence) {}

    /** What the database has before the installation. */
    private record ExistingSchema(
            boolean tables, String encoding, boolean empty, boolean restoring, boolean complete, boolean remains) {}

    Publications publications() {
        return Publications.ofSchema(schema, PostgresInstallation.onSubscriber(schema));
    }

    private void warnOfPublications() {
        publications()
                .warn(query ->
                        calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.all(ServerQueries::texts, query)));
    }

    /** Returns the installation as one statement, which does nothing if another client has created either store. */
    private String once(FirstTable first) {
        return in(schema, first.postgresStatement(PostgresInstallation.unlessComplete()));
    }

    /** Does what the first client would do, throws what it would throw, and rolls everything back. */
    void rehearse() {
        find();
        // The empty commit would otherwise wait for a synchronous standby.
        String trial = in(schema, """
                do $locker$ begin
                perform set_config('synchronous_commit', 'local', true);
                begin
                  @installation@
                  perform @schema@.locker_open('trial', 1000, '', null, 1000);
                  perform @schema@.locker_swap('trial', 0, '', '{}', true, '{}', 1000);
                  raise sqlstate 'LK004';
                exception when sqlstate 'LK004' then null;
                end;
                end $locker$""".replace("@installation@", PostgresInstallation.unlessComplete()));
        calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.all(row -> true, trial));
    }

    static String in(String schema, String sql) {
        return sql.replace("@schema@", quoted(schema));
    }

    static String quoted(String schema) {
        return '"' + schema + '"';
    }

    /** Adapts installed functions to a server that does not reveal its timeline. Only their owner may do that. */
    void adaptToHiddenTimeline() {
        try {
            calls.ask(
                    Purpose.REQUEST,
                    (sql, lockTimeoutMillis) -> sql.all(row -> true, in(schema, resource("hosted.sql"))));
        } catch (NotPermittedException e) {
            throw new NotPermittedException(
                    "The server denies access to pg_current_wal_lsn() or pg_control_system(); grant this user EXECUTE"
                            + " on both, or acquire a lock once as the owner of Locker's functions so that Locker can"
                            + " adapt its functions. schema=" + schema,
                    e);
        }
    }

    /** Prepares the schema for a new client. Returns false, and leaves it alone, if a restore may be running. */
    boolean prepareUnlessRestoring() {
        ExistingSchema found = find();
        if (!found.restoring) {
            prepare(found);
        }
        return !found.restoring;
    }

    StoreSurvey survey() {
        return calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.survey(store));
    }

    /** Refuses a schema without tables, and changes nothing. */
    void requireExisting() {
        if (!find().tables) {
            if (holds("pg_is_in_recovery()")) {
                // The primary may have the tables.
                throw calls.errors()
                        .failed(new SQLException("The server is a standby.", PostgresErrors.STANDBY), false);
            }
            throw NotSetUp.error("server=" + calls.errors().server() + " schema=" + schema);
        }
        fixedRows();
    }

    /** Creates what is missing; of concurrent clients, only one does. */
    void prepare() {
        prepare(find());
    }

    /** Reads the catalog, and refuses a database that Locker cannot use. */
    private ExistingSchema find() {
        ExistingSchema found = calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) -> sql.one(
                        row -> new ExistingSchema(
                                row.getBoolean(1),
                                row.getString(2),
                                row.getBoolean(3),
                                row.getBoolean(4),
                                row.getBoolean(5),
                                row.getBoolean(6)),
                        in(schema, EXISTING)));
        if (!found.encoding.equals("UTF8")) {
            throw calls.errors()
                    .unavailable(
                            "The database's encoding cannot represent every lock name; create a database with UTF8."
                                    + " encoding=" + found.encoding);
        }
        return found;
    }

    private void prepare(ExistingSchema found) {
        if (!found.complete) {
            make();
            survey().require(StoreKind.NATIVE, Policy.INSTALL);
            hasCreatedTables = true;
            warnOfPublications();
            if (found.remains) {
                LOG.log(
                        Level.WARNING,
                        "Some of Locker's tables or functions were missing, so Locker created them again. If"
                                + " locker_epoch was among them, and its base had been raised by hand or by a restore,"
                                + " raise it again, or fencing tokens can fall. schema=" + schema);
            }
        }
        if (found.empty && !found.remains && !schema.startsWith("locker")) {
            LOG.log(
                    Level.WARNING,
                    "Locker created its tables in an empty schema, which a migration tool such as Flyway will no"
                            + " longer accept as empty; if the schema is the application's, drop Locker's tables and"
                            + " functions, and give Locker a schema of its own. schema=" + schema);
        }
        FixedRows rows = fixedRows();
        if (rows.version() == null || !rows.hasEpoch()) {
            new PostgresNewEpoch(calls, schema).refill(VERSION, rows.hasEpoch());
        } else if (rows.lacksSequence()) {
            new PostgresNewEpoch(calls, schema).raiseForUnusedSequence();
        }
    }

    /** Returns the state of the catalog. The schema is complete once it has all objects and the epoch's row. */
    Catalog inspect() {
        String hasEpoch = in(schema, "select " + HAS_EPOCH);
        return calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> {
            Catalog found = sql.one(
                    row -> new Catalog(row.getBoolean(1), row.getString(2), row.getBoolean(3)), in(schema, CATALOG));
            boolean complete = found.complete() && sql.one(row -> row.getBoolean(1), hasEpoch);
            return new Catalog(complete, found.fingerprint(), found.loading());
        });
    }

    /**
     * Returns whether this user can call the optional functions. The owner of the tables adds them, the settings of the
     * planner and signed wake-ups, if they are missing.
     */
    boolean prepareOptionalFunctions() {
        boolean hasFunctions = ensure(HAS_OPTIONAL, "optional.sql");
        if (hasFunctions) {
            ensure(HAS_PLANNER_SETTINGS, "planner.sql");
            ensure(HAS_SIGNED_WAKE_UPS, "signed.sql");
        }
        return hasFunctions;
    }

    @Override
    public List<String> outdatedParts() {
        if (!holds(IS_COMPLETE)) {
            return List.of("tables or functions");
        }
        return Stream.of(
                        Map.entry("epoch", HAS_EPOCH),
                        Map.entry("optional functions", HAS_OPTIONAL),
                        Map.entry("planner settings", HAS_PLANNER_SETTINGS),
                        Map.entry("signed wake-ups", HAS_SIGNED_WAKE_UPS))
                .filter(part -> !holds(part.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void upgrade() {
        if (!prepareUnlessRestoring()) {
            throw new BackendUnavailableException(
                    "A restore may be running, so nothing was installed; try again when it has ended. schema=" + schema,
                    null);
        }
        prepareOptionalFunctions();
        if (!hasCreatedTables) {
            warnOfPublications();
        }
    }

    boolean hasOptionalFunctions() {
        return holds(HAS_OPTIONAL);
    }

    /** Runs a script as the owner unless a condition holds, and returns whether it holds afterwards. */
    private boolean ensure(String condition, String script) {
        if (holds(condition)) {
            return true;
        }
        String add = in(schema, AS_OWNER.replace("@condition@", condition).replace("@script@", resource(script)));
        try {
            calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.all(row -> true, add));
        } catch (NotPermittedException | BackendUnavailableException e) {
            return false; // everything works without it
        }
        return holds(condition);
    }

    private boolean holds(String condition) {
        String query = in(schema, "select " + condition);
        return calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.one(row -> row.getBoolean(1), query));
    }

    /** Creates the schema. This is safe to repeat, so an unknown outcome is reported as an ordinary failure. */
    private void make() {
        try {
            calls.ask(
                    Purpose.REQUEST,
                    (sql, lockTimeoutMillis) -> sql.readCommitted().all(row -> true, once(sql.firstTable(store))));
        } catch (NotPermittedException e) {
            throw new NotPermittedException(
                    "Locker's tables are missing, and this user may not create them; have an administrator run the"
                            + " script from locker schema or PostgresOptions.script(). schema=" + schema
                            + " detail=" + e.getMessage(),
                    e);
        }
    }

    /** Refuses the tables of another version. */
    FixedRows fixedRows() {
        String query = in(schema, FIXED_ROWS);
        FixedRows rows = calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) -> sql.one(
                        row -> new FixedRows(row.getObject(1, Integer.class), row.getBoolean(2), row.getBoolean(3)),
                        query));
        int version = Objects.requireNonNullElse(rows.version(), VERSION);
        if (version != VERSION) {
            throw calls.errors()
                    .unavailable("The tables were created by another version of Locker; use that version, or another"
                            + " schema. schema=" + schema + " version=" + version + " supported=" + VERSION);
        }
        return rows;
    }
}
