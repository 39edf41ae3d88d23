package io.locker.guards.jdbc;

import io.locker.guards.Offer;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks tokens with a few statements for each {@link Batch}.
 *
 * <p>No row is locked before all earlier ones are, whether they are new or known. So a batch cannot deadlock with
 * another check in the same order. A batch only admits: an offer that it has not clearly admitted goes to the
 * {@link TokenCheck}, which waits, refuses and explains as it does for one token.
 */
final class BatchCheck {
    /** With fewer offers, a merge saves little, and a failure of a single check names its resource exactly. */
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
        switch (product) {
            case MYSQL -> new MysqlCheck(single, limited, sql).admit(offers, checksSnapshot);
            case POSTGRESQL -> admitInSteps(offers);
            // SQL Server's driver can report the count 1 for every entry of a batch, even for a stale token.
            case SQLSERVER, ORACLE, DB2 -> admitSingly(offers);
            default -> {
                if (offers.size() < FEWEST) {
                    admitSingly(offers);
                } else {
                    admitInSteps(offers);
                }
            }
        }
    }

    private void admitInSteps(List<Offer> offers) throws SQLException {
        for (Batch batch : Batch.split(offers)) {
            for (int done = 0; done < batch.size(); ) {
                Batch rest = batch.part(done, batch.size());
                done += product == SqlProduct.POSTGRESQL ? admitSomeOnPostgres(rest) : admitSomeByMerging(rest);
            }
        }
    }

    private void admitSingly(List<Offer> offers) throws SQLException {
        for (Offer offer : offers) {
            single.admit(offer, checksSnapshot);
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

    // PostgreSQL.

    /** Admits the offers up to and including the first that has to wait, and returns their number. */
    private int admitSomeOnPostgres(Batch batch) throws SQLException {
        String admit = single.obeysFloor()
                ? CheckSql.of(sql.dialect(), sql.table()).admitWhileFree()
                : sql.admitWhileFree(false);
        List<List<String>> rows;
        try {
            rows = limited.query(3, admit, batch.lines(single::rowOf), batch.tokenLines());
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw single.explain(e, batch, checksSnapshot);
            }
            admitSingly(batch.offers());
            return batch.size();
        }
        Map<String, Long> floors = new HashMap<>();
        rows.forEach(row -> floors.put(row.get(0), Long.valueOf(row.get(1))));
        List<Offer> added = batch.offers().stream()
                .filter(offer -> floors.getOrDefault(single.rowOf(offer), BatchSql.KNOWN_ROW) != BatchSql.KNOWN_ROW)
                .toList();
        obeyFloor(added, floors.values().stream().reduce(BatchSql.UNREAD_FLOOR, Math::max));
        for (int at = 0; at < batch.size(); at++) {
            if (!floors.containsKey(single.rowOf(batch.offers().get(at)))) {
                admitSingly(batch.offers().subList(at, at + 1));
                return at + 1;
            }
        }
        return batch.size();
    }

    private void obeyFloor(List<Offer> added, long floor) throws SQLException {
        if (!added.isEmpty()) {
            explaining(new Batch(added), () -> {
                single.refuseBelow(floor == BatchSql.UNREAD_FLOOR ? single.least() : floor, added);
                return added;
            });
        }
    }

    // The embedded databases.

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
            obeyFloor(merged.offers(), BatchSql.UNREAD_FLOOR);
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
                return limited.update(sql.mergeAll(batch.size()), batch.rowsAndTokens(single::rowOf)) == batch.size();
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
