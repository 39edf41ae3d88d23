package io.locker.jdbc.mysql;

import io.locker.api.LockException;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tracks whether a client can use the procedures of optional.sql, which a database may lack. Only the user that
 * installed the other procedures adds them, so that a restricted user causes no denied statements. Thread-safe.
 */
final class OptionalProcedures {
    private static final System.Logger LOG = System.getLogger(OptionalProcedures.class.getName());
    private static final List<String> NAMES = List.of("swap_uncontended", "swap_batch", "wait");

    private final MysqlRequestSender sender;
    private final String database;
    private final String prefix;
    private final Supplier<List<String>> definitions;
    private volatile boolean canSwap;
    private volatile boolean canWait;

    OptionalProcedures(MysqlRequestSender sender, String database, String prefix, Supplier<List<String>> definitions) {
        this.sender = sender;
        this.database = database;
        this.prefix = prefix;
        this.definitions = definitions;
    }

    /**
     * Finds the procedures among the objects of the catalog, or tries to install them. Never fails.
     *
     * @param quietPeriod how long {@code swap} must have existed, because a restore creates these procedures after it,
     *     and would stop if one already existed; zero if this client has just found that no restore is running
     */
    void prepare(Set<String> present, Duration quietPeriod) {
        boolean hasAll = missing(present).isEmpty() || tryInstall(quietPeriod);
        canSwap = hasAll || (present.contains(entry("swap_uncontended")) && present.contains(entry("swap_batch")));
        canWait = hasAll || present.contains(entry("wait"));
    }

    private String entry(String name) {
        return "procedure " + prefix + "_" + name;
    }

    /** Returns those of the procedures that are not among the objects of the catalog. */
    List<String> missing(Set<String> present) {
        return NAMES.stream()
                .map(this::entry)
                .filter(object -> !present.contains(object))
                .toList();
    }

    private boolean tryInstall(Duration quietPeriod) {
        try {
            if (!ownsSwapOfAge(quietPeriod.toSeconds())) {
                return false;
            }
            definitions.get().forEach(this::create);
            return true;
        } catch (LockException e) {
            LOG.log(Level.DEBUG, "Locker could not add its optional procedures, and works without them.", e);
            return false;
        }
    }

    private boolean ownsSwapOfAge(long seconds) {
        MysqlStatement query = MysqlStatement.of(
                "select cast(definer as binary) = cast(current_user() as binary) from information_schema.routines"
                        + " where routine_schema = convert(? using utf8mb4) and routine_name = '" + prefix + "_swap'"
                        + " and abs(timestampdiff(second, created, now())) >= ?",
                database,
                seconds);
        return sender.ask(Purpose.REQUEST, query, row -> row.getBoolean(1)).contains(true);
    }

    /** Does not wait for a backup that blocks changes of the schema. Several clients may install at once. */
    private void create(String definition) {
        try {
            sender.tryOnce(MysqlStatement.of(definition));
        } catch (LockException e) {
            if (MysqlErrors.code(e) != MysqlErrors.PROCEDURE_EXISTS) {
                throw e;
            }
        }
    }

    boolean canSwap() {
        return canSwap;
    }

    boolean canWait() {
        return canWait;
    }

    /** Records that the server has refused a call of either procedure for swaps. */
    void avoidSwapping() {
        canSwap = false;
    }

    /** Records that the server has refused a call of {@code wait}. */
    void avoidWaiting() {
        canWait = false;
    }
}
