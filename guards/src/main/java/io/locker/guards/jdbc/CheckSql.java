package io.locker.guards.jdbc;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The statements that an uncontended check sends to an embedded database or to PostgreSQL. They are built once for each
 * table, because building them takes a noticeable part of such a check.
 */
record CheckSql(String raise, String look, String add, String floor, String admitWhileFree) {
    private static final Map<Key, CheckSql> BUILT = new ConcurrentHashMap<>();

    private record Key(Dialect dialect, String table) {
        CheckSql build() {
            return new CheckSql(
                    dialect.raise(table),
                    dialect.look(table),
                    dialect.add(table),
                    dialect.floor(table),
                    new BatchSql(dialect, table).admitWhileFree(true));
        }
    }

    static CheckSql of(Dialect dialect, String table) {
        return BUILT.computeIfAbsent(new Key(dialect, table), Key::build);
    }
}
