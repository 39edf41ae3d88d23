package io.locker.jdbc.postgresql;

import io.locker.jdbc.connection.ConnectionSource.Purpose;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * Keeps revisions rising in a copy of the store that lacks its rows or the value of its sequence. Logical replication
 * copies no sequence, and a schema-only dump no row either. Only the epoch's row and the sequence change, so clients of
 * every release issue the greater revisions.
 */
final class PostgresNewEpoch {
    private static final System.Logger LOG = System.getLogger(PostgresNewEpoch.class.getName());

    /** The milliseconds since 2026, as in hosted.sql. A clock that is far ahead must not use up the sequence. */
    private static final String CLOCK = """
            least(greatest(extract(epoch from clock_timestamp() - timestamptz '2026-01-01 UTC') * 1000, 1),
              1::bigint << 41)::bigint""";

    private static final String ADVANCE =
            "setval('@schema@.locker_revision', greatest(nextval('@schema@.locker_revision'), " + CLOCK + "))";

    /** The part of the installation that sets the sequence. */
    static final String START_SEQUENCE = "\n-- Starts above the numbers of a store that this one may replace.\n"
            + "do $start$ begin\n  perform " + ADVANCE + ";\nend $start$;\n";

    /** A condition, which is not true for a user who may not use the sequence and therefore sees no value. */
    static final String SEQUENCE_IS_UNUSED = """
            has_sequence_privilege(to_regclass('@schema@.locker_revision')::oid, 'usage')
              and (select last_value is null from pg_catalog.pg_sequences
                where sequencename = 'locker_revision' and '"' || schemaname || '"' = '@schema@')""";

    /**
     * The base exceeds 255 failovers of a store that was never copied, and grows by one a week, for the failovers
     * between two copies. It leaves a quarter of the epochs. Nobody can draw a number until the row is committed, so
     * setting the sequence, which only its owner may do, undoes no draw.
     */
    private static final String REFILL = """
            with version as (insert into @schema@.locker_schema (version) values (?) on conflict do nothing),
              epoch as (insert into @schema@.locker_epoch (base, timeline, system, started)
                values (least(256 + @clock@ / 604800000, 1536), 0, 0, '-infinity')
                on conflict do nothing returning base)
            select base, case when has_sequence_privilege('@schema@.locker_revision', 'update') then @advance@ end
            from epoch""".replace("@clock@", CLOCK).replace("@advance@", ADVANCE);

    private static final String RAISE = "update @schema@.locker_epoch set base = base + 1 where " + SEQUENCE_IS_UNUSED;

    private final PostgresRequestSender calls;
    private final String schema;

    PostgresNewEpoch(PostgresRequestSender calls, String schema) {
        this.calls = calls;
        this.schema = schema;
    }

    /** Inserts the rows of emptied tables. The old epoch is unknown, so this takes one from the clock, and warns. */
    void refill(int version) {
        for (int base : run(REFILL, version)) {
            LOG.log(
                    Level.WARNING,
                    "Locker's tables were empty, as after a copy without rows, so Locker took a new epoch from the"
                            + " server's clock to keep fencing tokens increasing; if a guard refuses them, raise base"
                            + " in locker_epoch to its greatest token >> 52. schema=" + schema + " base=" + base);
        }
    }

    /** Raises a copied epoch, which the server does by itself only if it is not the cluster of the original. */
    void raiseForUnusedSequence() {
        run(RAISE);
        // Keeps later clients from raising it again. They would see this at once, so it follows the commit.
        run("select 0, nextval('@schema@.locker_revision')");
    }

    private List<Integer> run(String statement, Object... values) {
        return calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) ->
                        sql.readCommitted().all(row -> row.getInt(1), PostgresSchema.in(schema, statement), values));
    }
}
