package io.locker.jdbc.postgresql;

import io.locker.api.LockName;
import io.locker.jdbc.postgresql.PostgresConnectionSource.Purpose;
import io.locker.jdbc.postgresql.PostgresRequestSender.Request;
import io.locker.jdbc.postgresql.SwapBatcher.SwapRequest;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The records of locks, by the functions of the schema. */
final class PostgresStore implements SwapBatcher.Sender {
    private static final String[] NOBODY = {};

    /** A handle of an inbox that none has. */
    private static final long NONE = -1;

    /** For how long a swap waits for a batch to begin, and a batch for a row that somebody else has locked. */
    private static final int BATCH_PATIENCE_MILLIS = 50;

    /** A longer document would hold up the others in its batch. */
    private static final int LONGEST_BATCHED_DOCUMENT = 16_384;

    private final PostgresRequestSender calls;
    private final boolean optionalFunctions;
    private final SwapBatcher batcher;
    private final PostgresStandbyAck seal = new PostgresStandbyAck();
    private final String read;
    private final String readAll;
    private final String post;
    private final String swap;
    private final String swapWithoutFlush;
    private final String swapBatch;
    private final String names;

    PostgresStore(PostgresRequestSender calls, String schema, boolean optionalFunctions) {
        this.calls = calls;
        this.optionalFunctions = optionalFunctions;
        batcher = new SwapBatcher(this, calls.parallelism(), Duration.ofMillis(BATCH_PATIENCE_MILLIS));
        String columns = "select revision, written_at, document, inbox_ids, inbox_requests, at, "
                + PostgresStandbyAck.WARNED + ", " + PostgresStandbyAck.column(schema);
        read = columns + " from " + schema + ".locker_read(?)";
        readAll = "select r.* from unnest(?) with ordinality u (name, place), " + schema
                + ".locker_read(u.name) r order by u.place";
        post = columns + " from " + schema + ".locker_post(?, ?, ?, ?)";
        String swapColumns = columns + ", applied, " + PostgresStandbyAck.READ_ONLY;
        String fromSwap = " from " + schema + ".locker_swap(?, ?, ?, ?, ?, ?, ?)";
        swap = swapColumns + fromSwap;
        swapWithoutFlush =
                swapColumns + ", case when applied then set_config('synchronous_commit', 'off', true) end" + fromSwap;
        swapBatch = swapColumns + ", place from " + schema + ".locker_swap_batch(?, ?, ?, ?, ?, ?, ?, ?)";
        names = "select " + schema + ".locker_names(?, ?, ?)";
    }

    LockRecord read(LockName name) {
        long known = seal.known(name);
        LockRecord present = calls.ask(
                Purpose.REQUEST,
                (sql, patience) -> sql.one(row -> record(row, null), read, known, patience, name.value()));
        return seal.confirmed(name, present);
    }

    List<LockRecord> readAll(List<LockName> locks) {
        Object all = locks.stream().map(LockName::value).toArray(String[]::new);
        return calls.ask(Purpose.REQUEST, (sql, patience) -> sql.all(row -> record(row, null), readAll, all));
    }

    LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        if (requests.isEmpty() && wake.isEmpty()) {
            return read(name);
        }
        Request<LockRecord> unheard = posting(name, requests, Set.of());
        return seal.confirmed(
                name,
                calls.change(wake.isEmpty() ? unheard : posting(name, requests, wake), unheard, calls.deadline()));
    }

    private Request<LockRecord> posting(LockName name, List<String> requests, Set<String> wake) {
        return (sql, patience) -> sql.one(
                row -> record(row, null),
                post,
                seal.known(name),
                patience,
                name.value(),
                requests.toArray(NOBODY),
                wake.toArray(NOBODY),
                patience);
    }

    SwapResult compareAndSet(Swap wanted, boolean flush) {
        SwapRequest request = new SwapRequest(wanted, flush, calls.deadline());
        String document = wanted.document();
        boolean batched = optionalFunctions && (document == null || document.length() <= LONGEST_BATCHED_DOCUMENT);
        SwapResult result = batched ? batcher.swap(request) : sendAlone(request);
        seal.confirmed(wanted.name(), result.record());
        return result;
    }

    @Override
    public SwapResult sendAlone(SwapRequest request) {
        Set<String> wake = request.swap().wake();
        Request<SwapResult> unheard = swapping(request, Set.of());
        return calls.change(wake.isEmpty() ? unheard : swapping(request, wake), unheard, request.deadline());
    }

    @Override
    public Map<LockName, SwapResult> sendBatch(List<SwapRequest> requests) {
        Object[] values = batchParameters(requests);
        PostgresStatements.Row<Map.Entry<LockName, SwapResult>> answer = row -> {
            Swap wanted = requests.get(row.getInt(11) - 1).swap();
            return Map.entry(wanted.name(), result(row, wanted));
        };
        Request<List<Map.Entry<LockName, SwapResult>>> batch = (sql, patience) -> sql.all(answer, swapBatch, values);
        Map<LockName, SwapResult> results = new HashMap<>();
        calls.change(batch, batch, requests.get(0).deadline())
                .forEach(row -> results.put(row.getKey(), row.getValue()));
        return results;
    }

    private static Object[] batchParameters(List<SwapRequest> requests) {
        int size = requests.size();
        String[] locks = new String[size];
        long[] expected = new long[size];
        @Nullable String[] documents = new String[size];
        String[] taken = new String[size];
        boolean[] takeAll = new boolean[size];
        String[] wake = new String[size];
        boolean flush = false;
        for (int i = 0; i < size; i++) {
            Swap wanted = requests.get(i).swap();
            locks[i] = wanted.name().value();
            expected[i] = wanted.expected();
            documents[i] = wanted.document();
            taken[i] = PostgresStatements.arrayLiteral(wanted.taken().ids());
            takeAll[i] = wanted.taken().all();
            wake[i] = PostgresStatements.arrayLiteral(wanted.wake());
            flush |= requests.get(i).flush();
        }
        int patience = BATCH_PATIENCE_MILLIS;
        long knownToStandbys = 0;
        return new Object[] {
            knownToStandbys, patience, locks, expected, documents, taken, takeAll, wake, flush, patience
        };
    }

    private Request<SwapResult> swapping(SwapRequest request, Set<String> wake) {
        Swap wanted = request.swap();
        return (sql, patience) -> sql.one(
                row -> result(row, wanted),
                request.flush() ? swap : swapWithoutFlush,
                seal.known(wanted.name()),
                patience,
                wanted.name().value(),
                wanted.expected(),
                wanted.document(),
                wanted.taken().ids().stream().map(PostgresStore::number).toArray(Long[]::new),
                wanted.taken().all(),
                wake.toArray(NOBODY),
                patience);
    }

    /** On a standby a swap that has nothing to change fails by nothing. */
    private static SwapResult result(ResultSet row, Swap wanted) throws SQLException {
        if (row.getBoolean(10)) {
            throw new SQLException("The transaction was read only.", PostgresErrors.STANDBY);
        }
        boolean applied = row.getBoolean(9);
        return new SwapResult(applied, record(row, applied ? wanted.document() : null));
    }

    List<LockName> names(String prefix, String after, int limit) {
        List<LockName> names = new ArrayList<>();
        // Names with one prefix stand together, so the first one without it ends the page.
        for (String name : calls.ask(
                Purpose.REQUEST,
                (sql, patience) -> sql.all(row -> row.getString(1), this.names, prefix, after, limit))) {
            if (!name.startsWith(prefix)) {
                break;
            }
            names.add(new LockName(name));
        }
        return names;
    }

    private static Long number(String id) {
        return id.matches("[0-9]{1,18}") ? Long.parseLong(id) : NONE;
    }

    /** Reads a record; the document of an applied swap is not in the answer. */
    private static LockRecord record(ResultSet row, @Nullable String written) throws SQLException {
        @Nullable String document = row.getString(3);
        return new LockRecord(
                row.getLong(1), row.getLong(2), written == null ? document : written, inbox(row), row.getLong(6));
    }

    private static List<InboxEntry> inbox(ResultSet row) throws SQLException {
        Long[] ids = PostgresStatements.numbers(row, 4);
        if (ids.length == 0) {
            return List.of();
        }
        String[] requests = PostgresStatements.texts(row, 5);
        List<InboxEntry> inbox = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            inbox.add(new InboxEntry(ids[i].toString(), requests[i]));
        }
        return inbox;
    }
}
