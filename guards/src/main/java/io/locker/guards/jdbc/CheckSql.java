package io.locker.guards.jdbc;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@link Dialect}'s statements that an uncontended check sends to an embedded database. They are built once for
 * each table, because such a check takes only microseconds.
 */
record CheckSql(String raise, String look, String add, String floor) {
    private static final Map<Key, CheckSql> BUILT = new ConcurrentHashMap<>();

    private record Key(Dialect dialect, String table) {
        CheckSql build() {
            return new CheckSql(dialect.raise(table), dialect.look(table), dialect.add(table), dialect.floor(table));
        }
    }

    static CheckSql of(Dialect dialect, String table) {
        return BUILT.computeIfAbsent(new Key(dialect, table), Key::build);
    }
}
