package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks tokens on MySQL and MariaDB, with two statements for each {@link Batch}, or three with the snapshot.
 *
 * <p>The check writes before it reads: for a row that is absent, InnoDB would lock the gap, and writers of new
 * resources would block each other. It then cannot tell new rows from known ones, so each row obeys the floor.
 *
 * <p>InnoDB updates a row that has changed since the snapshot without an error, and the transaction then sees its own
 * version. To check the snapshot, the guard therefore locks the rows unchanged, compares a locking read with a plain
 * one, and only then writes. No two of these steps fit into one statement: a write cannot read the snapshot, and a
 * locking read cannot add a row. MariaDB's {@code innodb_snapshot_isolation} would save one, but it rolls back the
 * whole transaction, and under {@code SERIALIZABLE} it fails a check that has merely waited.
 *
 * @param single names the rows, and explains failures
 */
record MysqlCheck(TokenCheck single, LimitedStatements limited, BatchSql sql) {
    private record Row(long token, long seenAt) {}

    private record Rows(Map<String, Row> committed, Map<String, Row> inSnapshot) {}

    /** Accepts all offers and records their tokens, or throws at the first that it cannot accept. */
    void admit(List<Offer> offers, boolean checksSnapshot) throws SQLException {
        List<Batch> batches = Batch.split(offers);
        if (checksSnapshot) {
            // The comparison may start the snapshot, so it follows the wait for all earlier transactions.
            for (Batch batch : batches) {
                write(sql.addOrLock(batch.size()), batch, true);
            }
        }
        for (Batch batch : batches) {
            if (checksSnapshot) {
                compare(batch, true);
                write(sql.addOrRaise(batch.size()), batch, true);
            } else {
                write(sql.addOrRaise(batch.size()), batch, false);
                compare(batch, false);
            }
        }
    }

    private void write(String statement, Batch batch, boolean checksSnapshot) throws SQLException {
        try {
            limited.update(statement, batch.rowsAndTokens(single::rowOf));
        } catch (SQLException e) {
            throw single.explain(e, batch, checksSnapshot);
        }
    }

    private void compare(Batch batch, boolean checksSnapshot) throws SQLException {
        Rows rows = read(batch, checksSnapshot);
        if (batch.size() > 1 && !rows.committed.keySet().containsAll(namesOf(batch))) {
            // A name that has come back changed may look like another one, so no match of this batch counts.
            for (int at = 0; at < batch.size(); at++) {
                compare(batch.part(at, at + 1), checksSnapshot);
            }
            return;
        }
        Row floor = single.obeysFloor() ? rows.committed.get(Dialect.FLOOR) : new Row(0, 0);
        for (Offer offer : batch.offers()) {
            Row row = rows.committed.get(single.rowOf(offer));
            if (row == null || floor == null) {
                throw new MissingFloorException(sql.table());
            }
            long token = offer.token().value();
            if (token < row.token || (token < floor.token && !single.isLatest(offer))) {
                throw new StaleTokenException(offer, new FencingToken(Math.max(row.token, floor.token)));
            }
            if (checksSnapshot && !row.equals(rows.inSnapshot.get(single.rowOf(offer)))) {
                throw new StaleSnapshotException(new Batch(List.of(offer)).fields(), null);
            }
        }
    }

    private List<String> namesOf(Batch batch) {
        return batch.offers().stream().map(single::rowOf).toList();
    }

    /**
     * A name comes back changed if the character set of results lacks one of its characters, or if the table's
     * collation equates it with another. The row of a batch of one is therefore known by not being the floor.
     */
    private Rows read(Batch batch, boolean checksSnapshot) throws SQLException {
        List<String> names = namesOf(batch);
        String select = checksSnapshot
                ? sql.committedAndSnapshotRows(batch.size(), single.obeysFloor())
                : sql.committedRows(batch.size(), single.obeysFloor());
        Object[] parameters = Collections.nCopies(checksSnapshot ? 2 : 1, names).stream()
                .flatMap(List::stream)
                .toArray();
        Rows rows = new Rows(new HashMap<>(), new HashMap<>());
        try {
            for (List<String> columns : limited.query(4, select, parameters)) {
                Row row = new Row(Long.parseLong(columns.get(1)), Long.parseLong(columns.get(2)));
                String returned = columns.get(0);
                String name = names.size() == 1 && !returned.equals(Dialect.FLOOR) ? names.getFirst() : returned;
                (columns.get(3).equals("1") ? rows.committed : rows.inSnapshot).put(name, row);
            }
        } catch (SQLException e) {
            throw single.explain(e, batch, checksSnapshot);
        }
        return rows;
    }
}
