package io.locker.jdbc.postgresql;

import org.jspecify.annotations.Nullable;

/**
 * The key that signs the records in wake-ups; signed.sql creates it. Each new session reads it again, because a schema
 * that was installed anew has another key, or none. Between clients with different keys, wake-ups are plain hints.
 */
final class PostgresWakeKey {
    private volatile @Nullable String value;

    /** Returns a column with the key, which is null if the schema has none or the user may not use it. */
    static String column(String schema) {
        return "(select q.last_value::text from pg_sequences q where q.sequencename = 'locker_wake_key'"
                + " and '\"' || q.schemaname || '\"' = '" + schema + "' and has_function_privilege(to_regproc('"
                + schema + ".locker_tell_signed')::oid, 'execute'))";
    }

    @Nullable
    String get() {
        return value;
    }

    void set(@Nullable String key) {
        value = key;
    }
}
