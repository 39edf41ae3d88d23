package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.LogThrottle;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Names, installs and checks the tables and procedures of one prefix. */
final class MysqlSchema {
    private static final System.Logger LOG = System.getLogger(MysqlSchema.class.getName());
    private static final int VERSION = 1;
    private static final int PROCEDURE_EXISTS = 1304;

    private static final String NOW = "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))";

    /**
     * Starts the transaction of a request. SET TRANSACTION fails if the caller has a transaction, and precedes the
     * handler so that the caller's work is neither committed nor rolled back. An administrator can write despite
     * read_only, and anybody can read, so the check is explicit.
     */
    private static final String BEGIN = """
            declare v_timeout int default @@session.innodb_lock_wait_timeout;
              if concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only then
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
                start transaction;""";

    private static final String COMMIT = """
              commit and no chain no release;
                set session innodb_lock_wait_timeout = v_timeout;
              end;\
            """;

    private static final String GRANTS = """

            -- Privileges for a user that does not run this script. Replace app and app_user with your own names.
            -- grant select, insert, update, delete, execute on app.* to app_user;
            """;

    private final MysqlRequestSender sender;
    private final String prefix;
    private final String database;
    private final String qualifier;
    private final LogThrottle warnings = new LogThrottle();

    /** Asks for the current database. All later statements name it, in case a pooled connection switches to another. */
    MysqlSchema(MysqlRequestSender sender, String prefix) {
        this.sender = sender;
        this.prefix = prefix;
        database = sender.ask(
                        Purpose.REQUEST,
                        MysqlStatement.of("select cast(database() as binary)"),
                        row -> MysqlStatement.text(row, 1))
                .get(0);
        if (database.isEmpty()) {
            throw unsupported("The connection has no current database; name one in the URL.");
        }
        qualifier = "`" + database.replace("`", "``") + "`.";
    }

    /** Returns the full name of a table or procedure, such as {@code swap}. */
    String name(String object) {
        return qualifier + prefix + "_" + object;
    }

    /** Returns the script for the programs {@code mysql} and {@code mariadb}. */
    static String script(String prefix) {
        return "delimiter $$\n\n" + definitions(prefix).replace("@database@", "") + "\ndelimiter ;\n" + GRANTS;
    }

    private static String definitions(String prefix) {
        try (InputStream script = Objects.requireNonNull(MysqlSchema.class.getResourceAsStream("schema.sql"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("@begin ([a-z ]+)@", BEGIN)
                    .replace("@commit@", COMMIT)
                    .replace("@now@", NOW)
                    .replace("@prefix@", prefix);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Installs the schema unless it is complete. Several clients may do so at once. */
    void prepare() {
        if (!isInstalled()) {
            install();
        }
    }

    /** Runs a request. If a table or procedure is gone, installs it and runs the request again. */
    <T> T repairing(Supplier<T> request) {
        try {
            return request.get();
        } catch (BackendUnavailableException e) {
            if (!MysqlErrors.isSchemaLost(e)) {
                throw e;
            }
            if (warnings.tryAcquire(System.nanoTime())) {
                LOG.log(
                        Level.WARNING,
                        "Locker's tables or procedures are missing; reinstalling them. detail=" + e.getCause());
            }
            boolean unusedExceptForVersionCheck = isInstalled();
            install();
            return request.get();
        }
    }

    /** Asks the catalog first, because drivers log the error about a missing table. */
    private boolean isInstalled() {
        MysqlStatement exists = MysqlStatement.of(
                "select 1 from information_schema.tables where table_schema = convert(? using utf8mb4)"
                        + " and table_name = '" + prefix + "_schema'",
                database);
        if (sender.ask(Purpose.REQUEST, exists, row -> true).isEmpty()) {
            return false;
        }
        List<Integer> versions = sender.ask(
                Purpose.REQUEST, MysqlStatement.of("select version from " + name("schema")), row -> row.getInt(1));
        if (!versions.isEmpty() && versions.get(0) != VERSION) {
            throw unsupported("Another version of Locker created the tables; use that version, or another prefix."
                    + " prefix=" + prefix + " version=" + versions.get(0) + " supported=" + VERSION);
        }
        return !versions.isEmpty();
    }

    private void install() {
        for (String sql :
                definitions(prefix).replaceAll("(?m)^--.*\n", "").strip().split("\\$\\$", 0)) {
            try {
                sender.ask(Purpose.REQUEST, MysqlStatement.of(sql.strip().replace("@database@", qualifier)), row -> 0);
            } catch (NotPermittedException e) {
                throw new NotPermittedException(
                        "Locker's tables or procedures are missing, and this user may not create them; have an"
                                + " administrator run the script from locker schema --mysql or MysqlOptions.script()."
                                + " prefix=" + prefix + " detail=" + e.getCause(),
                        e);
            } catch (BackendUnavailableException e) {
                if (MysqlErrors.code(e) != PROCEDURE_EXISTS) {
                    throw e;
                }
            }
        }
    }

    private RuntimeException unsupported(String message) {
        return sender.errors().translate(new SQLException(message, MysqlErrors.UNSUPPORTED), false);
    }
}
