package io.locker.guards.jdbc;

import io.locker.guards.Offer;
import io.locker.guards.jdbc.TokenCheck.Row;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks many tokens with a few statements for each {@link Batch}.
 *
 * <p>No row is locked before all earlier ones are, whether they are new or known. So a batch cannot deadlock with
 * another check in the same order. A batch only admits: an offer that it has not clearly admitted goes to the
 * {@link TokenCheck}, which waits, refuses and explains as it does for one token.
 */
final class BatchCheck {
    /** With fewer offers, a batch saves little, and a failure of a single check names its resource exactly. */
    private static final int FEWEST = 3;

    private final TokenCheck single;
    private final LimitedStatements limited;
    private final BatchSql sql;
    private final SqlProduct product;
    private final boolean checksSnapshot;

    BatchCheck(TokenCheck single, LimitedStatements limited, BatchSql sql, boolean checksSnapshot) {
        this.single = single;
        this.limited = limited;
        this.sql = sql;
        this.checksSnapshot = checksSnapshot;
        product = sql.dialect().product();
    }

    /** Accepts all offers and records their tokens, or throws at the first that it cannot accept. */
    void admit(List<Offer> offers) throws SQLException {
        if (offers.size() < FEWEST) {
            admitSingly(offers);
            return;
        }
        List<Batch> batches = Batch.split(offers);
        if (product == SqlProduct.MYSQL) {
            admitOnMysql(batches);
            return;
        }
        for (Batch batch : batches) {
            for (int done = 0; done < batch.size(); ) {
                Batch rest = batch.part(done, batch.size());
                done += product == SqlProduct.POSTGRESQL ? admitSomeOnPostgres(rest) : admitSomeByMerging(rest);
            }
        }
    }

    private void admitSingly(List<Offer> offers) throws SQLException {
        if (checksSnapshot) {
            single.admitWithSnapshot(offers);
            return;
        }
        for (Offer offer : offers) {
            single.admit(offer);
        }
    }

    private interface Work<T> {
        T run() throws SQLException;
    }

    private <T> T explaining(Batch batch, Work<T> work) throws SQLException {
        try {
            return work.run();
        } catch (SQLException e) {
            throw single.explain(e, batch, checksSnapshot);
        }
    }

    private Object[] rowsAndTokens(Batch batch) {
        return batch.offers().stream()
                .flatMap(offer ->
                        Stream.<Object>of(single.rowOf(offer), offer.token().value()))
                .toArray();
    }

    // PostgreSQL.

    /** Admits the offers up to and including the first that has to wait, and returns their number. */
    private int admitSomeOnPostgres(Batch batch) throws SQLException {
        List<List<String>> rows;
        try {
            rows = limited.query(3, sql.admitWhileFree(), batch.lines(single::rowOf), batch.tokenLines());
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw single.explain(e, batch, checksSnapshot);
            }
            admitSingly(batch.offers());
            return batch.size();
        }
        Map<String, Boolean> isNew = new HashMap<>();
        rows.forEach(row -> isNew.put(row.get(0), row.get(1).equals("1")));
        obeyFloor(batch.offers().stream()
                .filter(offer -> isNew.getOrDefault(single.rowOf(offer), false))
                .toList());
        for (int at = 0; at < batch.size(); at++) {
            if (!isNew.containsKey(single.rowOf(batch.offers().get(at)))) {
                admitSingly(batch.offers().subList(at, at + 1));
                return at + 1;
            }
        }
        return batch.size();
    }

    private void obeyFloor(List<Offer> added) throws SQLException {
        if (!added.isEmpty()) {
            explaining(new Batch(added), () -> {
                single.refuseBelow(single.least(), added);
                return added;
            });
        }
    }

    // MySQL and MariaDB.

    private void admitOnMysql(List<Batch> batches) throws SQLException {
        if (checksSnapshot) {
            // The comparison may start the snapshot, so it follows the wait for all earlier transactions.
            for (Batch batch : batches) {
                explaining(batch, () -> limited.update(sql.addOrLock(batch.size()), rowsAndTokens(batch)));
            }
        }
        for (Batch batch : batches) {
            if (!explaining(batch, () -> checksSnapshot ? compareAndRaise(batch) : raiseAndRead(batch))) {
                admitSingly(batch.offers());
            }
        }
    }

    private boolean raiseAndRead(Batch batch) throws SQLException {
        limited.update(sql.addOrRaise(batch.size()), rowsAndTokens(batch));
        return admits(read(batch, true), batch);
    }

    private boolean compareAndRaise(Batch batch) throws SQLException {
        Map<String, Row> committed = read(batch, true);
        if (!admits(committed, batch)) {
            return false;
        }
        Map<String, Row> inSnapshot = read(batch, false);
        committed.remove(Dialect.FLOOR);
        inSnapshot.remove(Dialect.FLOOR);
        if (!committed.equals(inSnapshot)) {
            return false;
        }
        limited.update(sql.addOrRaise(batch.size()), rowsAndTokens(batch));
        return true;
    }

    private Map<String, Row> read(Batch batch, boolean committedNow) throws SQLException {
        Object[] resources = batch.offers().stream().map(single::rowOf).toArray();
        Map<String, Row> rows = new HashMap<>();
        String select = sql.rows(batch.size(), committedNow, single.obeysFloor());
        for (List<String> columns : limited.query(3, select, resources)) {
            rows.put(columns.get(0), Row.of(columns));
        }
        return rows;
    }

    private boolean admits(Map<String, Row> rows, Batch batch) {
        Row floor = rows.get(Dialect.FLOOR);
        return (floor != null || !single.obeysFloor())
                && batch.offers().stream().allMatch(offer -> {
                    Row row = rows.get(single.rowOf(offer));
                    return row != null && offer.token().value() >= row.greatest(floor);
                });
    }

    // The other databases.

    /**
     * Admits at least one offer, and returns their number. A merge does not tell which rows are new, so it gets no
     * token below the floor. The first offer goes alone, because SQLite and HSQLDB must write before they read.
     */
    private int admitSomeByMerging(Batch batch) throws SQLException {
        admitSingly(batch.offers().subList(0, 1));
        long least = batch.size() == 1 ? 0 : explaining(batch, single::least);
        int end = 1;
        while (end < batch.size() && batch.offers().get(end).token().value() >= least) {
            end++;
        }
        if (end > 1) {
            Batch merged = batch.part(1, end);
            boolean isAdmitted = explaining(merged, () -> merge(merged));
            obeyFloor(merged.offers());
            if (!isAdmitted) {
                admitSingly(merged.offers());
            }
        }
        return end;
    }

    /** H2 continues a JDBC batch after a timeout, and would wait for each row anew, so it gets one statement. */
    private boolean merge(Batch batch) throws SQLException {
        try {
            if (product == SqlProduct.H2) {
                return limited.update(sql.mergeAll(batch.size()), rowsAndTokens(batch)) == batch.size();
            }
            return limited.updateEach(
                    sql.merge(), batch.offers().stream().map(this::mergeValues).toList());
        } catch (SQLException e) {
            single.requireDuplicate(e, batch);
            return false;
        }
    }

    private Object[] mergeValues(Offer offer) {
        String row = single.rowOf(offer);
        long token = offer.token().value();
        return new Object[] {row, token, token, row, token};
    }
}
