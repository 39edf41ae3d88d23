package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlStatement.text;

import io.locker.api.LockException;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.Row;
import io.locker.spi.LockRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the table of wake-ups for one client, and returns each row once. This class is not thread-safe.
 *
 * <p>To wake a waiter, a client inserts a row, for which the waiter polls. There is no safe way to wake a client that
 * blocks in a statement. Only the owner of a {@code GET_LOCK} can release it, and {@code KILL QUERY} with an outdated
 * id could cancel an application's statement.
 */
final class WakeUpTable {
    /** Removing delivered rows costs a commit, so it is done for this many at once. */
    private static final int MAX_DELIVERED_ROWS = 32;

    /** A wait keeps a connection, and delays a change of the table's definition. */
    private static final long LONGEST_WAIT = TimeUnit.MILLISECONDS.toNanos(50);

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;

    /** The rows of the previous response. */
    private Set<Key> delivered = Set.of();

    /** A wake-up, with the record that its swap left if the server has returned that. */
    record WakeUp(String session, String name, @Nullable LockRecord written) {}

    private record Key(String session, String name, long id) {}

    WakeUpTable(MysqlRequestSender sender, MysqlSchema schema) {
        this.sender = sender;
        this.schema = schema;
    }

    /** Returns the new wake-ups of the sessions, without waiting for one. */
    List<WakeUp> read(List<String> sessions) {
        MysqlStatement query = MysqlStatement.of(
                "select session_id, name, id from " + schema.name("wake") + " where session_id in ("
                        + MysqlStatement.placeholders(sessions.size()) + ")",
                sessions.toArray());
        Map<Key, List<RecordRow>> rows = new LinkedHashMap<>();
        schema.repairing(() ->
                        sender.ask(Purpose.REQUEST, query, row -> new Key(text(row, 1), text(row, 2), row.getLong(3))))
                .forEach(key -> rows.put(key, List.of()));
        return takeNew(rows);
    }

    /** Returns whether {@link #await} may be called. */
    boolean canAwait() {
        return schema.optional().canWait() && sender.canSpareConnection();
    }

    /**
     * Waits briefly at the server for new wake-ups of a session, and returns them.
     *
     * @param quietNanos the time since the client's locks last changed, with which the server's pauses grow
     */
    List<WakeUp> await(String session, long quietNanos) {
        MysqlStatement call = MysqlStatement.call(
                schema.name("wait"),
                session,
                delivered.stream().map(key -> Long.toString(key.id())).collect(Collectors.joining(",")),
                TimeUnit.NANOSECONDS.toMicros(quietNanos),
                TimeUnit.NANOSECONDS.toMicros(
                        Math.min(LONGEST_WAIT, sender.requestTimeout().toNanos() / 10)));
        Map<Key, List<RecordRow>> rows = schema.repairing(() -> callWait(call, session));
        return canAwait() ? takeNew(rows) : read(List.of(session));
    }

    /** Returns no rows if the procedure is gone or this user may not execute it. */
    private Map<Key, List<RecordRow>> callWait(MysqlStatement call, String session) {
        Row<Map.Entry<Key, RecordRow>> reader =
                row -> Map.entry(new Key(session, text(row, 6), row.getLong(7)), RecordRow.read(row));
        Map<Key, List<RecordRow>> rows = new LinkedHashMap<>();
        try {
            for (Map.Entry<Key, RecordRow> row : sender.ask(Purpose.REQUEST, call, reader)) {
                rows.computeIfAbsent(row.getKey(), first -> new ArrayList<>()).add(row.getValue());
            }
        } catch (LockException e) {
            if (!MysqlErrors.isProcedureUnusable(e)) {
                throw e;
            }
            schema.optional().avoidWaiting();
        }
        return rows;
    }

    private List<WakeUp> takeNew(Map<Key, List<RecordRow>> rows) {
        List<WakeUp> fresh = new ArrayList<>();
        rows.forEach((key, parts) -> {
            if (!delivered.contains(key)) {
                fresh.add(new WakeUp(key.session(), key.name(), assemble(parts)));
            }
        });
        delivered = Set.copyOf(rows.keySet());
        return fresh;
    }

    /** The server would need a temporary table to sort the rows. */
    private static @Nullable LockRecord assemble(List<RecordRow> parts) {
        List<RecordRow> sorted = parts.stream()
                .sorted(Comparator.comparingInt(RecordRow::kind).thenComparingLong(RecordRow::number))
                .toList();
        return sorted.isEmpty() || sorted.getFirst().number() == 0
                ? null
                : RecordRow.records(sorted, null).getFirst();
    }

    /** Removes the delivered rows, if there are enough of them. */
    void trim() {
        if (delivered.size() >= MAX_DELIVERED_ROWS) {
            delivered.stream()
                    .collect(Collectors.groupingBy(
                            Key::session, Collectors.mapping(key -> Long.toString(key.id()), Collectors.joining(","))))
                    .forEach((session, list) -> sender.ask(
                            Purpose.REQUEST, MysqlStatement.call(schema.name("forget"), session, list), row -> true));
            delivered = Set.of();
        }
    }
}
