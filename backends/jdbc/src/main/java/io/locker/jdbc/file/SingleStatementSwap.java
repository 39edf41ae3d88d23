package io.locker.jdbc.file;

import static io.locker.jdbc.file.FileRecordStore.CLOCK;

import io.locker.spi.LockRecord;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for an uncontended swap: no session needs a wake-up, and the inbox is empty before and after. One
 * statement then does what {@link FileRecordStore} does in five, and is its own transaction.
 *
 * <p>It changes nothing if the revision or the inbox is not as expected. {@link FileRecordStore} then reads their
 * actual state, and decides whether the swap can still be applied.
 *
 * <p>One statement replaces five, because each statement costs a tenth as much as a flush to disk.
 */
final class SingleStatementSwap {
    private static final String NO_REQUEST = "not exists (select 1 from locker_inbox where name = ?1)";

    /** Writes two rows: the counter, which supplies the revision, and the document. */
    private static final String WRITE = "insert into locker_lock (name, revision, written_at, document)"
            + " select new.column1, drawn.revision, drawn.at, new.column2"
            + " from (select " + FileRecordStore.counterRaisedBy("1") + " as revision, " + CLOCK + " as at"
            + " from locker_lock where name = '') as drawn, (values ('', ''), (?1, ?3)) as new"
            + " where coalesce((select revision from locker_lock where name = ?1), 0) = ?2 and " + NO_REQUEST
            + " on conflict (name) do update set revision = excluded.revision, written_at = excluded.written_at,"
            + " document = excluded.document returning revision, written_at";

    /** A removal needs no revision, because the next document gets a greater one anyway. */
    private static final String REMOVE =
            "delete from locker_lock where name = ?1 and revision = ?2 and " + NO_REQUEST + " returning " + CLOCK;

    private final SqliteTransactionRunner connection;

    SingleStatementSwap(SqliteTransactionRunner connection) {
        this.connection = connection;
    }

    /** Swaps durably if the lock is uncontended; otherwise changes nothing and returns null. */
    @Nullable
    SwapResult tryOnce(Swap swap) {
        if (!swap.taken().ids().isEmpty()) {
            return null;
        }
        String document = swap.document();
        String name = swap.name().value();
        LockRecord record = document == null
                ? connection.writeAlone(SingleStatementSwap::removed, REMOVE, name, swap.expected())
                : connection.writeAlone(row -> written(row, document), WRITE, name, swap.expected(), document);
        return record == null ? null : new SwapResult(true, record);
    }

    /** Does the same inside a transaction that the caller has begun. */
    static @Nullable SwapResult tryWithin(SqliteStatementRunner sql, Swap swap) throws SQLException {
        if (!swap.taken().ids().isEmpty()) {
            return null;
        }
        String document = swap.document();
        String name = swap.name().value();
        List<LockRecord> rows = document == null
                ? sql.all(SingleStatementSwap::removed, REMOVE, name, swap.expected())
                : sql.all(row -> written(row, document), WRITE, name, swap.expected(), document);
        return rows.isEmpty() ? null : new SwapResult(true, rows.getFirst());
    }

    private static LockRecord written(ResultSet row, String document) throws SQLException {
        long at = row.getLong(2);
        return new LockRecord(row.getLong(1), at, document, List.of(), at);
    }

    private static LockRecord removed(ResultSet row) throws SQLException {
        return new LockRecord(0, 0, null, List.of(), row.getLong(1));
    }
}
