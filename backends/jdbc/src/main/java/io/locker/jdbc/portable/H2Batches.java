package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.VersionedStore.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lets the writes of several locks share a statement and its commit on an H2 server, so that a few connections serve
 * many threads. This class is thread-safe.
 *
 * <p>One insert makes the placeholders of all creations, and one update makes all replacements. A creation always stops
 * at its placeholder, so its client reads the revision floor as on any other store.
 *
 * <p>A client has four connections by default. If each write were a statement of its own, those four would limit a
 * client that has many threads. More connections by default would surprise administrators. A JDBC batch would not help,
 * because it would commit each write separately. The shared statement uses SQL that is specific to H2, so other
 * databases still get one statement for each write.
 */
final class H2Batches {
    private final SqlStore store;
    private final String table;

    /** A row to write. The expected version is empty for an insert. */
    private record Row(String key, String expected, String version, String value) {
        static Row of(Write write) {
            return new Row(
                    write.put().key(),
                    Objects.requireNonNullElse(write.put().expectedVersion(), ""),
                    UUID.randomUUID().toString(),
                    Objects.requireNonNullElse(write.placeholder(), write.put().value()));
        }
    }

    H2Batches(SqlStore store, String table) {
        this.store = store;
        this.table = table;
    }

    /** Implements {@link SqlStore#writeAll}. */
    List<Result> writeAll(List<Write> writes, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<Boolean, List<Row>> isCreation = writes.stream()
                .collect(
                        Collectors.partitioningBy(Write::isCreation, Collectors.mapping(Row::of, Collectors.toList())));
        Map<String, Result> results = new HashMap<>(insert(isCreation.getOrDefault(true, List.of()), deadline));
        results.putAll(update(isCreation.getOrDefault(false, List.of()), deadline));
        return writes.stream()
                .map(write -> Objects.requireNonNull(results.get(write.put().key())))
                .toList();
    }

    /** One existing key fails the whole statement, which does not say which key it was. */
    private Map<String, Result> insert(List<Row> rows, long deadline) {
        if (rows.isEmpty()) {
            return Map.of();
        }
        String sql = "insert into " + table + " (item_key, item_version, item_value) values "
                + each(rows.size(), ", ", row -> "(?, ?, ?)");
        List<String> parameters = new ArrayList<>();
        rows.forEach(row -> parameters.addAll(List.of(row.key, row.version, row.value)));
        boolean inserted;
        try {
            inserted = store.changeRows(sql, parameters, timeLeft(deadline)) == rows.size();
        } catch (OutcomeUnknownException e) {
            throw new BackendUnavailableException(
                    "The store did not confirm a write that is safe to retry. cause=" + e.getMessage(), e);
        }
        Result failure = Result.of(rows.size() == 1 ? Outcome.REFUSED : Outcome.SKIPPED);
        return rows.stream()
                .collect(Collectors.toMap(
                        Row::key, row -> inserted ? new Result(Outcome.PLACEHOLDER, row.version) : failure));
    }

    /** Waits at most a second for a locked row, whatever the {@code LOCK_TIMEOUT}, because it holds the other rows. */
    private Map<String, Result> update(List<Row> rows, long deadline) {
        if (rows.isEmpty()) {
            return Map.of();
        }
        int count = rows.size();
        String sql = "merge into " + table + " using (select item_key k, item_version v from " + table
                + ifUnchanged(count) + " for update wait 1) locked on item_key = k and item_version = v"
                + " when matched then update set item_version = " + byKey(count, 2) + ", item_value = "
                + byKey(count, 3);
        List<String> parameters = new ArrayList<>();
        rows.forEach(row -> parameters.add(row.key));
        rows.forEach(row -> parameters.add(row.expected));
        rows.forEach(row -> parameters.add(row.version));
        rows.forEach(row -> parameters.add(row.value));
        int changed = store.changeRows(sql, parameters, timeLeft(deadline));
        List<Row> written = changed == count ? rows : changed == 0 ? List.of() : stillAsWritten(rows, deadline);
        Result other = Result.of(written.size() == changed ? Outcome.REFUSED : Outcome.UNKNOWN);
        Map<String, Result> results = new HashMap<>();
        rows.forEach(row -> results.put(row.key, other));
        written.forEach(row -> results.put(row.key, new Result(Outcome.WRITTEN, row.version)));
        return results;
    }

    /** An update reports only the number of its rows. The result lacks those that a rival has changed since. */
    private List<Row> stillAsWritten(List<Row> rows, long deadline) {
        try {
            Map<String, Optional<Item>> items =
                    store.getAll(rows.stream().map(Row::key).collect(Collectors.toSet()), timeLeft(deadline));
            return rows.stream()
                    .filter(row -> items.getOrDefault(row.key, Optional.empty())
                            .filter(item -> item.version().equals(row.version))
                            .isPresent())
                    .toList();
        } catch (LockException e) {
            return List.of(); // Some rows were written, so the caller must not hear that nothing has changed.
        }
    }

    /** Implements {@link SqlStore#deleteAll}. */
    void deleteAll(Map<String, String> versions, Duration timeout) {
        List<String> parameters = new ArrayList<>();
        versions.forEach((key, version) -> parameters.add(key));
        versions.forEach((key, version) -> parameters.add(version));
        store.changeRows("delete from " + table + ifUnchanged(versions.size()), parameters, timeout);
    }

    /** The parameters are lists of {@code count} values each: first the keys, and then the expected versions. */
    private static String ifUnchanged(int count) {
        return " where item_key in (" + each(count, ", ", row -> "?" + row) + ") and item_version = " + byKey(count, 1);
    }

    /** Returns an expression for a row's value in the list of parameters with the given index. */
    private static String byKey(int count, int list) {
        return "case item_key "
                + each(count, " ", row -> "when ?" + row + " then cast(?" + (list * count + row) + " as varbinary)")
                + " end";
    }

    private static String each(int count, String separator, IntFunction<String> row) {
        return IntStream.rangeClosed(1, count).mapToObj(row).collect(Collectors.joining(separator));
    }

    private static Duration timeLeft(long deadline) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
            throw new BackendUnavailableException("The request timeout ended before the statement was sent.", null);
        }
        return Duration.ofNanos(left);
    }
}
