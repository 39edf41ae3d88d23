package io.locker.guards.jdbc;

import io.locker.guards.jdbc.AnnotationGuard.Database;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One removal of the unused rows of a guard's table.
 *
 * <p>It first raises the floor, and commits. It then removes only rows whose tokens the floor covers. So it never has
 * the floor and another row at once, and each statement is safe by itself, even in auto-commit mode.
 *
 * <p>Checks share a lock on the floor until their transactions end, and would queue behind a clean-up that waits for
 * it. So a step that meets a lock gives up, and is repeated after a pause. In a busy database the transactions may
 * overlap without a gap. The floor then stays where it is, and only the rows that it already covers are removed.
 */
final class CleanUp {
    private static final int BATCH = 100;
    private static final Duration PAUSE = Duration.ofMillis(20);

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final String UNUSED = "seen_at <= $s - ?";

    /** Excludes the floor, and the rows of stores in memory, which neither obey nor raise it. */
    private static final String ORDINARY = "resource not like ' %'";

    private static final String REMOVE = "delete from $t where resource = ? and " + UNUSED + " and token <= ?";

    private final Database database;
    private final String table;
    private final long seconds;

    /** How long one step is repeated. */
    private final Duration patience;

    CleanUp(Database database, String table, long seconds) {
        this(database, table, seconds, PATIENCE);
    }

    CleanUp(Database database, String table, long seconds, Duration patience) {
        this.patience = patience;
        this.database = database;
        this.table = table;
        this.seconds = seconds;
    }

    /** Returns the number of rows that it has removed. */
    int run() throws SQLException {
        long floor = raiseFloor();
        int removed = 0;
        List<String> batch = List.of();
        do {
            List<String> previous = batch;
            List<String> unused = repeat(step -> Optional.of(step.unusedAfter(previous, floor)))
                    .orElse(List.of());
            removed += unused.isEmpty() ? 0 : remove(unused, floor);
            batch = unused;
        } while (batch.size() == BATCH);
        return removed;
    }

    /** Returns a token that the floor is known to have reached. */
    long raiseFloor() throws SQLException {
        long wanted = repeat(step -> Optional.of(step.greatestRemovable())).orElse(0L);
        long floor = repeat(step -> Optional.of(step.floor())).orElse(0L);
        if (wanted <= floor) {
            return floor;
        }
        return repeat(step -> step.raiseFloorIfFree(wanted)).orElse(floor);
    }

    int remove(List<String> resources, long floor) throws SQLException {
        return repeat(step -> Optional.of(step.remove(resources, floor))).orElse(0);
    }

    private interface Work<T> {
        /** Returns nothing if the step has met a lock. */
        Optional<T> run(Step step) throws SQLException;
    }

    /** Returns nothing if other transactions have stayed in the way. */
    private <T> Optional<T> repeat(Work<T> work) throws SQLException {
        long start = System.nanoTime();
        Optional<T> result = tryOnce(work);
        while (result.isEmpty() && System.nanoTime() - start < patience.toNanos()) {
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SQLException("The clean-up was interrupted. table=" + table, e);
            }
            result = tryOnce(work);
        }
        return result;
    }

    private <T> Optional<T> tryOnce(Work<T> work) throws SQLException {
        List<T> result = new ArrayList<>();
        AnnotationGuard.Use use = statements -> {
            Dialect dialect = Dialect.of(statements);
            try (LimitedStatements limited = LimitedStatements.open(statements, WaitLimit.DEFAULT)) {
                try {
                    work.run(new Step(limited, dialect)).ifPresent(result::add);
                } catch (SQLException e) {
                    throw limited.hasTimedOut(e) ? new GuardTimeoutException("table=" + table, e) : e;
                }
            }
        };
        try {
            database.lend(statements -> {
                if (statements instanceof JdbcStatements jdbc) {
                    jdbc.inTransaction(use);
                } else {
                    use.accept(statements);
                }
            });
        } catch (SQLException e) {
            if (!(e instanceof GuardTimeoutException) && !SqlFailure.isConflict(e)) {
                throw e;
            }
            return Optional.empty();
        }
        return result.stream().findFirst();
    }

    /** The statements of one transaction. */
    private final class Step {
        private final LimitedStatements limited;
        private final Dialect dialect;

        Step(LimitedStatements limited, Dialect dialect) {
            this.limited = limited;
            this.dialect = dialect;
        }

        /**
         * Stays at or below each token that is still in use, so that the floor never refuses a holder that keeps
         * checking.
         */
        long greatestRemovable() throws SQLException {
            String inUse = "select min(token) from $t where " + ORDINARY + " and not (" + UNUSED + ")";
            String select = "select coalesce(max(token), 0) from $t where " + ORDINARY + " and " + UNUSED
                    + " and token <= coalesce((" + inUse + "), token)";
            return TokenCheck.first(scan(select, seconds, seconds)).orElse(0);
        }

        long floor() throws SQLException {
            OptionalLong floor = TokenCheck.first(limited.query(1, dialect.look(table), Dialect.FLOOR));
            return floor.orElseThrow(() -> new MissingFloorException(table));
        }

        Optional<Long> raiseFloorIfFree(long token) throws SQLException {
            // Removes nothing, but keeps a user who may not delete from raising the floor in vain.
            limited.update(dialect.fill(REMOVE, table), " none", seconds, 0L);
            if (!tryLock(Dialect.FLOOR)) {
                return Optional.empty();
            }
            limited.update(dialect.raiseToFloor(table), token, Dialect.FLOOR, token);
            return Optional.of(token);
        }

        /** Goes by the primary key, so that all batches together read the table once. */
        List<String> unusedAfter(List<String> previous, long floor) throws SQLException {
            String limit = switch (dialect.product()) {
                case POSTGRESQL, SQLITE, H2, MYSQL, HSQLDB -> " limit " + BATCH;
                default -> " offset 0 rows fetch next " + BATCH + " rows only";
            };
            String select = "select resource from $t where " + UNUSED + " and (token <= ? or resource like ' %')"
                    + " and resource "
                    + (previous.isEmpty() ? "<>" : "<> '" + Dialect.FLOOR + "' and resource >")
                    + " ? order by resource" + limit;
            return scan(select, seconds, floor, previous.isEmpty() ? Dialect.FLOOR : previous.getLast()).stream()
                    .map(List::getFirst)
                    .toList();
        }

        int remove(List<String> resources, long floor) throws SQLException {
            String remove = dialect.fill(REMOVE, table);
            int removed = 0;
            for (String resource : resources) {
                long covered = resource.startsWith(TokenCheck.IN_MEMORY) ? Long.MAX_VALUE : floor;
                // With SQL Server's NOCOUNT the count is -1.
                if (tryLock(resource) && limited.update(remove, resource, seconds, covered) != 0) {
                    removed++;
                }
            }
            return removed;
        }

        /** On the other databases, the next statement waits for the row. */
        private boolean tryLock(String resource) throws SQLException {
            boolean canSkip = dialect.product() == SqlProduct.POSTGRESQL || dialect.product() == SqlProduct.MYSQL;
            return !canSkip
                    || !limited.query(1, dialect.look(table) + " for update skip locked", resource)
                            .isEmpty();
        }

        /** Has no limit, because a large table takes its time. */
        private List<List<String>> scan(String select, Object... parameters) throws SQLException {
            limited.stopWatching();
            return limited.statements().query(1, dialect.fill(select, table), parameters);
        }
    }
}
