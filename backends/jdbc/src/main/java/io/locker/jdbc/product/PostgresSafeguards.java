package io.locker.jdbc.product;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.postgresql.util.PSQLWarning;

/**
 * The parts of statements that keep a client from relying on what a crash or a promotion of PostgreSQL would undo.
 *
 * <p>They ask a proxy for the primary with a comment, because a row lock would make each poll write to disk.
 */
public final class PostgresSafeguards {
    /**
     * Pgpool-II sends a statement that begins with this comment to the primary, unless it is set to ignore comments.
     */
    public static final String AT_PRIMARY = "/*NO LOAD BALANCE*/ ";

    /** The state of the error for a commit that the synchronous standbys may lack. */
    public static final String UNCONFIRMED = "LK003";

    /**
     * A column expression that makes this transaction's commit wait for the log and for the synchronous standbys. It
     * changes no session.
     */
    public static final String SYNCHRONOUS = "case when current_setting('synchronous_commit') in ('off', 'local')"
            + " then set_config('synchronous_commit', 'on', true) end";

    /**
     * A column expression that raises only {@code local}, for a statement that calls a function of the native store.
     * Those functions raise {@code off} themselves, and set it for a commit that need not wait.
     */
    public static final String REPLICATED = "case when current_setting('synchronous_commit') = 'local'"
            + " then set_config('synchronous_commit', 'on', true) end";

    /** A column expression that makes sure that the server sends its warning about a cancelled wait. */
    public static final String WARNED = "case when current_setting('client_min_messages') = 'error'"
            + " then set_config('client_min_messages', 'warning', true) end";

    /** One column expression that does the work of {@link #REPLICATED} and of {@link #WARNED}. */
    public static final String REPLICATED_AND_WARNED = "concat(" + REPLICATED + ", " + WARNED + ")";

    /**
     * A column expression for whether the transaction is read-only, as on a standby, even if it had nothing to write.
     */
    public static final String READ_ONLY = "current_setting('transaction_read_only') = 'on'";

    /** A condition for whether this transaction can write, and would then wait for standbys. */
    public static final String WAITS_FOR_STANDBYS =
            "current_setting('synchronous_standby_names') <> '' and not " + READ_ONLY;

    /**
     * A column expression that writes only to the log, so that the commit waits for all earlier writes. A transaction
     * id alone would not make it wait, and a row lock needs the right to write. Users filter the message by its prefix.
     */
    public static final String EMPTY_WRITE = "pg_logical_emit_message(true, 'locker', ''::text)::text";

    /** The source file of PostgreSQL in which a commit waits for standbys. */
    private static final String SYNCHRONOUS_REPLICATION = "syncrep.c";

    private PostgresSafeguards() {}

    /**
     * Detects a cancelled wait for a synchronous standby, which leaves a commit on this server only, and a warning. The
     * warning's text is localized, so it is recognized by the source file that raised it.
     */
    public static void refuseUnconfirmed(Statement statement) throws SQLException {
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            // With another vendor's driver, the classes of pgjdbc may be missing.
            if (warning.getClass().getName().startsWith("org.postgresql.")
                    && warning instanceof PSQLWarning said
                    && said.getServerErrorMessage() != null
                    && SYNCHRONOUS_REPLICATION.equals(
                            said.getServerErrorMessage().getFile())) {
                throw new SQLException(said.getMessage(), UNCONFIRMED);
            }
        }
    }
}
