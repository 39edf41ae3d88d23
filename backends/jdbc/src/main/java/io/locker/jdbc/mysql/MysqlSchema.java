package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.setup.NotSetUp;
import io.locker.internal.setup.UpgradableSchema;
import io.locker.internal.sql.SqlProduct;
import io.locker.internal.text.ResourceText;
import io.locker.jdbc.choice.FirstTable;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.SchemaRepair;
import io.locker.jdbc.connection.SchemaRepair.Catalog;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.product.MysqlSafeguards;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names, installs and checks the tables and procedures of one prefix.
 *
 * <p>Marker rows keep writers out of a restore. A dump creates a table before it locks it, and a client cannot notice
 * that in time. Reading the table's age in each request would need the catalog, so only a missing marker causes that.
 *
 * <p>The tables stay in the database of the address, although migration tools notice them. All clients look for the
 * locks there. An empty database is not refused, because that is also what a database of Locker's own looks like.
 *
 * <p>A new client can still collide with a restore that creates Locker's first objects in an empty database at the same
 * moment, that creates all tables before it loads any, or that loads a table without {@code LOCK TABLES}.
 */
final class MysqlSchema implements SchemaRepair.Schema, UpgradableSchema {
    private static final System.Logger LOG = System.getLogger(MysqlSchema.class.getName());
    private static final int VERSION = 1;

    /** Finds the kind and the name of the object that a statement of schema.sql creates. */
    private static final Pattern CREATED = Pattern.compile("create (table|procedure) if not exists @database@(\\w+)");

    /** A dump replaces one table after another, so all can be present for a moment between two of them. */
    private static final int SETTLING_PERIODS_PER_QUIET_PERIOD = 5;

    /** The tables in the order in which schema.sql creates them. A dump has them in alphabetical order. */
    private static final List<String> TABLES = List.of("stripe", "lock", "inbox", "session", "wake", "schema");

    static final String NOW = "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))";

    /**
     * Starts the transaction of a request. SET TRANSACTION fails if the caller has a transaction, and precedes the
     * handler so that the caller's work is neither committed nor rolled back. An administrator can write despite
     * read_only, and anybody can read, so the check is explicit.
     */
    private static final String BEGIN = """
            declare v_timeout int default @@session.innodb_lock_wait_timeout;
              if @readOnly@ then
                signal sqlstate 'HY000' set mysql_errno = 1290, message_text = 'The server is read only.';
              end if;
              set transaction isolation level $1;
              begin
                declare exit handler for sqlexception begin
                  rollback and no chain no release;
                  set session innodb_lock_wait_timeout = v_timeout;
                  resignal;
                end;
                set session innodb_lock_wait_timeout = p_timeout;
                start transaction;""".replace("@readOnly@", MysqlSafeguards.READ_ONLY);

    private static final String COMMIT = """
              commit and no chain no release;
                set session innodb_lock_wait_timeout = v_timeout;
              end;\
            """;

    private final MysqlRequestSender sender;
    private final String prefix;
    private final String database;
    private final String qualifier;
    private final Policy policy;
    private final Duration settlingPeriod;
    private final SchemaRepair repair;
    private final OptionalProcedures optional;

    /** Asks for the current database. All later statements name it, in case a pooled connection switches to another. */
    MysqlSchema(MysqlRequestSender sender, String prefix, Policy policy) {
        this.sender = sender;
        this.prefix = prefix;
        database = sender.ask(
                        Purpose.REQUEST,
                        MysqlStatement.of("select cast(database() as binary)"),
                        row -> MysqlStatement.text(row, 1))
                .getFirst();
        if (database.isEmpty()) {
            throw unsupported("The connection has no current database; name one in the URL.");
        }
        qualifier = "`" + database.replace("`", "``") + "`.";
        this.policy = policy;
        settlingPeriod = policy.quietPeriod().dividedBy(SETTLING_PERIODS_PER_QUIET_PERIOD);
        repair = new SchemaRepair(this, policy, settlingPeriod);
        optional = new OptionalProcedures(
                sender,
                database,
                prefix,
                () -> statements("optional.sql").stream()
                        .map(sql -> sql.replace("@database@", qualifier))
                        .toList());
    }

    OptionalProcedures optional() {
        return optional;
    }

    /** Returns the full name of a table or procedure, such as {@code swap}. */
    String name(String object) {
        return qualifier + prefix + "_" + object;
    }

    /** Returns all statements with their comments, for the current database. Each ends with two dollar signs. */
    static String allDefinitions(String prefix) {
        return (definitions("schema.sql", prefix) + "\n" + definitions("optional.sql", prefix))
                .replace("@database@", "");
    }

    private static String definitions(String resource, String prefix) {
        return BatchKeyLists.expand(ResourceText.read(resource, MysqlSchema.class.getResourceAsStream(resource)))
                .replaceAll("@begin ([a-z ]+)@", BEGIN)
                .replace("@commit@", COMMIT)
                .replace("@now@", NOW)
                .replace("@quiet@", Long.toString(SchemaRepair.QUIET_PERIOD.toSeconds()))
                .replace("@prefix@", prefix);
    }

    /** Installs what is missing when a client opens, unless a restore is running. A dump usually omits procedures. */
    void prepare() {
        sender.survey(prefix).require(StoreKind.NATIVE, policy);
        Set<String> present = presentObjects();
        boolean installed = hasVersion(present);
        if (!policy.installs()) {
            if (tables(present).isEmpty()) {
                throw NotSetUp.error("server=" + sender.errors().server() + " prefix=" + prefix);
            }
            return;
        }
        if (installed && missing(present).isEmpty()) {
            optional.prepare(present, policy.quietPeriod());
            return;
        }
        if (isBeingRestored(present, installed)) {
            repair.awaitRestore();
            return;
        }
        if (!installed) {
            InstallationRequirements.requireSuitableSession(sender);
        }
        boolean emptyDatabase = !installed && tableFingerprint().equals("0");
        try {
            install(present, installed);
        } catch (NotPermittedException e) {
            // The catalog hides objects from a user that has privileges only on some of them.
            if (!installed) {
                throw e;
            }
        }
        optional.prepare(present, Duration.ZERO);
        if (emptyDatabase && !database.startsWith("locker")) {
            LOG.log(
                    Level.WARNING,
                    "Locker created its tables in an empty database, which a migration tool such as Flyway will no"
                            + " longer accept as empty; if the database is the application's, give Locker a database"
                            + " of its own and drop its tables here, or run Flyway with -baselineOnMigrate=true"
                            + " -baselineVersion=0. database=" + database + " prefix=" + prefix);
        }
    }

    /** Tells {@code locker doctor} whether a client would have to install anything, and whether it could. */
    void examine(Checkup checkup) {
        Set<String> present = presentObjects();
        boolean installed = hasVersion(present);
        if (installed && missing(present).isEmpty()) {
            examineEngines(checkup);
            advice().ifPresent(advice -> checkup.notChecked(Check.VERSION, advice));
            return;
        }
        checkup.reportNotSetUp();
        InstallationRequirements.requireSuitableSession(sender);
        List<String> lacking = InstallationRequirements.missingPrivileges(sender, database).stream()
                .filter(privilege ->
                        !privilege.equals("CREATE") || !tables(present).equals(TABLES))
                .toList();
        if (!lacking.isEmpty()) {
            checkup.finding(
                    Check.RIGHTS,
                    "Locker's tables or procedures are missing, and this user may not install them. prefix=" + prefix
                            + " missing=" + lacking,
                    Guarantee.PROGRESS,
                    "Have an administrator run the script that locker schema --mysql prints, with its grants, or"
                            + " select the portable store (store=portable), which needs no procedures.");
        }
    }

    @Override
    public List<String> outdatedParts() {
        Set<String> present = presentObjects();
        List<String> parts = new ArrayList<>(missing(present).stream()
                .flatMap(sql -> CREATED.matcher(sql).results().limit(1))
                .map(created -> created.group(1) + " " + created.group(2))
                .toList());
        parts.addAll(optional.missing(present));
        if (hasOldIssueProcedure()) {
            parts.add("procedure " + prefix + "_issue");
        }
        return parts;
    }

    /** Without markers, it lets clients write during a restore. Only its owner and administrators can see its text. */
    private boolean hasOldIssueProcedure() {
        return hasRow(
                "select 1 from information_schema.routines where routine_schema = convert(? using utf8mb4)"
                        + " and routine_name = '" + prefix + "_issue' and routine_definition like '%stripe%'"
                        + " and routine_definition not like '%v_markers%'",
                database);
    }

    /** Opening has installed the required objects, unless a restore may be running. */
    @Override
    public void upgrade() {
        Set<String> present = presentObjects();
        if (!missing(present).isEmpty()) {
            return;
        }
        optional.prepare(present, Duration.ZERO);
        if (hasOldIssueProcedure()
                && !InstallationRequirements.missingPrivileges(sender, database).contains("CREATE ROUTINE")) {
            replaceIssueProcedure();
        }
    }

    /** MySQL cannot replace a procedure in one step; a client that calls it in between waits as for a restore. */
    private void replaceIssueProcedure() {
        InstallationRequirements.requireSuitableSession(sender);
        String create = "create procedure if not exists";
        String definition = statements("schema.sql").stream()
                .filter(sql -> sql.startsWith(create + " @database@" + prefix + "_issue("))
                .findFirst()
                .orElseThrow();
        if (hasRow("select 1 from dual where @@version like '%MariaDB%'")) {
            execute(definition.replace(create, "create or replace procedure"));
        } else {
            execute("drop procedure if exists " + name("issue"));
            execute(definition);
        }
    }

    /** The procedures rely on transactions and row locks, which MyISAM, Aria and MEMORY silently omit. */
    private void examineEngines(Checkup checkup) {
        MysqlStatement query = MysqlStatement.of(
                "select cast(table_name as binary) from information_schema.tables"
                        + " where table_schema = convert(? using utf8mb4) and engine <> 'InnoDB' order by 1",
                database);
        List<String> others = sender.ask(Purpose.REQUEST, query, row -> MysqlStatement.text(row, 1)).stream()
                .filter(name -> TABLES.stream().anyMatch(table -> name.equalsIgnoreCase(prefix + "_" + table)))
                .toList();
        if (!others.isEmpty()) {
            checkup.finding(
                    Check.DURABILITY,
                    "Locker needs InnoDB's transactions and row locks, but some of its tables use another engine."
                            + " tables=" + others,
                    Guarantee.LINEARIZABLE,
                    "Run ALTER TABLE ... ENGINE=InnoDB for each table.");
        }
    }

    /** Returns whether the missing objects may be those that a restore is about to create. */
    private boolean isBeingRestored(Set<String> present, boolean installed) {
        List<String> tables = tables(present);
        if (installed && tables.equals(TABLES)) {
            return present.stream().anyMatch(object -> object.startsWith("procedure ")) && hasNewObjects();
        }
        boolean firstInstallation = !installed
                && tables.equals(TABLES.subList(0, tables.size()))
                && (tables.isEmpty() || !hasRow("select 1 from " + name("stripe") + " where id >= 0 limit 1"));
        return !firstInstallation && (hasNewObjects() || changesSoon());
    }

    private List<String> tables(Set<String> present) {
        return TABLES.stream()
                .filter(table -> present.contains("table " + prefix + "_" + table))
                .toList();
    }

    /** Returns whether any table or routine of the database was created within the quiet period. */
    private boolean hasNewObjects() {
        return hasRow(
                "select 1 from (select create_time from information_schema.tables"
                        + " where table_schema = convert(? using utf8mb4) union all select created"
                        + " from information_schema.routines where routine_schema = convert(? using utf8mb4)) objects"
                        + " where abs(timestampdiff(second, create_time, now())) < ? limit 1",
                database,
                database,
                policy.quietPeriod().toSeconds());
    }

    /**
     * Returns whether a restore has just replaced the inbox, which comes first in a dump and has no marker. The locks
     * still have theirs then, unlike in tables that are new or were emptied.
     */
    boolean isInboxBeingRestored() {
        String created = "(select create_time from information_schema.tables"
                + " where table_schema = convert(? using utf8mb4) and table_name = '" + prefix + "_%s')";
        return hasRow(
                "select 1 from " + name("lock") + " where name = '' and " + created.formatted("inbox") + " > greatest("
                        + created.formatted("wake") + ", now() - interval ? second)",
                database,
                database,
                policy.quietPeriod().toSeconds());
    }

    /** A table that a restore has just dropped looks like one that has long been missing, but only for a moment. */
    private boolean changesSoon() {
        String before = tableFingerprint();
        long pause = Math.min(settlingPeriod.toNanos(), sender.requestTimeout().toNanos() / 2);
        TimeSource time = TimeSource.system();
        Uninterruptibly.pause(time, pause);
        return !before.equals(tableFingerprint());
    }

    private boolean hasRow(String query, Object... values) {
        return !sender.ask(Purpose.REQUEST, MysqlStatement.of(query, values), row -> true)
                .isEmpty();
    }

    /** Runs a request. If a table or procedure is gone, the request fails until it is restored or installed again. */
    <T> T repairing(Supplier<T> request) {
        return repair.run(request);
    }

    @Override
    public boolean isMissing(LockException e) {
        return MysqlErrors.isSchemaLost(e);
    }

    @Override
    public Catalog inspect() {
        return new Catalog(missing(presentObjects()).isEmpty(), tableFingerprint(), false);
    }

    @Override
    public void resume() {
        Set<String> present = presentObjects();
        hasVersion(present); // Throws if the version is not supported.
        if (policy.installs()) {
            optional.prepare(present, Duration.ZERO);
        }
    }

    @Override
    public void install() {
        sender.survey(prefix).require(StoreKind.NATIVE, policy);
        Set<String> present = presentObjects();
        install(present, hasVersion(present));
    }

    /** Returns the number of all tables in the database, followed by the time at which the latest was created. */
    private String tableFingerprint() {
        MysqlStatement query = MysqlStatement.of(
                "select cast(concat_ws(' ', count(*), max(create_time)) as binary) from information_schema.tables"
                        + " where table_schema = convert(? using utf8mb4)",
                database);
        return sender.ask(Purpose.REQUEST, query, row -> MysqlStatement.text(row, 1))
                .getFirst();
    }

    /** Returns entries such as {@code table locker_lock}. Drivers would log the error about a missing table. */
    private Set<String> presentObjects() {
        MysqlStatement query = MysqlStatement.of(
                "select cast(concat('table ', table_name) as binary) from information_schema.tables"
                        + " where table_schema = convert(? using utf8mb4) and table_name like '" + prefix + "_%'"
                        + " union all select cast(concat('procedure ', routine_name) as binary)"
                        + " from information_schema.routines"
                        + " where routine_schema = convert(? using utf8mb4) and routine_name like '" + prefix + "_%'",
                database,
                database);
        return Set.copyOf(sender.ask(Purpose.REQUEST, query, row -> MysqlStatement.text(row, 1)));
    }

    /** Returns whether an installation has been completed, and refuses one of another version. */
    private boolean hasVersion(Set<String> present) {
        if (!present.contains("table " + prefix + "_schema")) {
            return false;
        }
        List<Integer> versions = sender.ask(
                Purpose.REQUEST, MysqlStatement.of("select version from " + name("schema")), row -> row.getInt(1));
        if (!versions.isEmpty() && versions.getFirst() != VERSION) {
            throw unsupported("Another version of Locker created the tables; use that version, or another prefix."
                    + " prefix=" + prefix + " version=" + versions.getFirst() + " supported=" + VERSION);
        }
        return !versions.isEmpty();
    }

    private List<String> statements(String resource) {
        return split(definitions(resource, prefix));
    }

    /** Returns the statements of a script, and refuses one that the installation would not run. */
    static List<String> split(String script) {
        List<String> statements =
                List.of(script.replaceAll("(?m)^--.*\n", "").strip().split("\\$\\$\\s*", 0));
        for (String sql : statements) {
            if (!CREATED.matcher(sql).lookingAt() && !sql.startsWith("insert")) {
                throw new IllegalStateException(
                        "Locker's script for MySQL has an unknown statement; rebuild the jar. statement=" + sql);
            }
        }
        return statements;
    }

    /** Returns the statements that create the objects that are not present. */
    private List<String> missing(Set<String> present) {
        return statements("schema.sql").stream()
                .filter(sql -> {
                    Matcher created = CREATED.matcher(sql);
                    return created.lookingAt() && !present.contains(created.group(1) + " " + created.group(2));
                })
                .toList();
    }

    /** Several clients may install at once. The script ends with inserts, of which the last one sets the version. */
    private void install(Set<String> present, boolean hasVersion) {
        missing(present).stream()
                .sorted(Comparator.comparingInt(MysqlSchema::rank))
                .forEach(this::execute);
        if (!hasVersion || !tables(present).equals(TABLES)) {
            statements("schema.sql").stream()
                    .filter(sql -> sql.startsWith("insert"))
                    .forEach(this::execute);
        }
    }

    /** Orders statements by the server version that they need, so that an unfit server keeps nothing of Locker's. */
    private static int rank(String sql) {
        if (sql.contains("skip locked")) {
            return 0;
        }
        return sql.startsWith("create procedure") ? 1 : 2;
    }

    private void execute(String sql) {
        MysqlStatement statement = MysqlStatement.of(sql.replace("@database@", qualifier));
        try {
            if (sql.startsWith("create table if not exists @database@" + prefix + "_" + TABLES.getFirst())) {
                createFirstTable(statement);
            } else {
                sender.ask(Purpose.REQUEST, statement, row -> 0);
            }
        } catch (NotPermittedException e) {
            throw new NotPermittedException(
                    "Locker's tables or procedures are missing, and this user may not create them; have an"
                            + " administrator run the script from locker schema --mysql or MysqlOptions.script(), or"
                            + " select the portable store (store=portable), which needs no procedures."
                            + " prefix=" + prefix + " detail=" + e.getCause(),
                    e);
        } catch (BackendUnavailableException e) {
            if (MysqlErrors.code(e) != MysqlErrors.PROCEDURE_EXISTS) {
                throw e;
            }
        }
    }

    private void createFirstTable(MysqlStatement statement) {
        sender.ask((connection, millis) -> {
            FirstTable first =
                    FirstTable.of(connection, SqlProduct.MYSQL, new StoreName(prefix, true), StoreKind.NATIVE);
            first.createOnMysql(
                    connection, (int) Math.max(1, millis / 1_000), () -> statement.run(connection, millis, row -> 0));
            return true;
        });
        sender.survey(prefix).require(StoreKind.NATIVE, policy);
    }

    private RuntimeException unsupported(String message) {
        return sender.errors().failed(new SQLException(message, MysqlErrors.UNSUPPORTED), false);
    }
}
