package io.locker.jdbc.postgresql;

import io.locker.api.LockName;
import io.locker.internal.store.GroupCommit;
import io.locker.internal.text.Digests;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.connection.SwapRequest;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.jdbc.postgresql.PostgresRequestSender.Request;
import io.locker.jdbc.product.PostgresSafeguards;
import io.locker.spi.DocumentCache;
import io.locker.spi.KnownDocument;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the records of locks, through the schema's functions.
 *
 * <p>A write takes a transaction-level advisory lock on the name, which works even if the row is missing. It draws its
 * revision under that lock, so revisions follow the order of writes; a column default would draw it too early. Inbox
 * positions come from the same sequence, so a promotion does not reuse them.
 *
 * <p>While any transaction keeps an old snapshot, PostgreSQL cannot remove the later versions of a lock's row. Each
 * acquire of a free lock inserts the row again, and the primary key makes that insert check every old version. So the
 * lock gets slower with each use. Locker cannot drop the key, because its functions rely on it to refuse a second
 * holder.
 *
 * <p>Updating the row in place would slow down less, but would leave a row behind for each free lock. A key of name and
 * revision would keep the cost constant. But that needs a new version of the schema, which running clients would
 * refuse.
 */
final class PostgresRecordStore implements GroupCommit.Sender<SwapRequest, SwapResult> {
    private static final String[] NOBODY = {};
    private static final Pattern INBOX_ID = Pattern.compile("[0-9]{1,18}");

    /** The column that a difference replaces if the client knows an earlier document. */
    private static final String DOCUMENT = " document,";

    /** An inbox handle that matches no inbox. */
    private static final long NONE = -1;

    /** How long a swap waits for a batch to begin, and a batch for a row that another transaction has locked. */
    private static final int BATCH_LOCK_TIMEOUT_MILLIS = 50;

    /** Each swap takes an advisory lock, and this is PostgreSQL's usual {@code max_locks_per_transaction}. */
    private static final int LARGEST_BATCH = 64;

    /** A longer document would hold up the others in its batch. */
    private static final int LONGEST_BATCHED_DOCUMENT = 16_384;

    /** A shorter document is cheaper to send than to compare. */
    private static final int SHORTEST_CACHED_DOCUMENT = 600;

    private final PostgresRequestSender calls;
    private final DocumentCache documents;
    private final boolean optionalFunctions;
    private final PostgresWakeKey wakeKey;
    private final ServerConditions conditions;
    private final GroupCommit<SwapRequest, SwapResult> batches;
    private final UncontendedSwapSender uncontended;
    private final PostgresStandbyAck standbyAck = new PostgresStandbyAck();
    private final String read;
    private final String readAll;
    private final String post;
    private final String swap;
    private final String swapWithoutFlush;
    private final String swapBatch;
    private final String readDelta;
    private final String postAlone;
    private final String swapSpliced;
    private final String swapSigned;
    private final String delta;
    private final String names;

    PostgresRecordStore(
            PostgresRequestSender calls,
            String schema,
            boolean optionalFunctions,
            PostgresWakeKey wakeKey,
            ServerConditions conditions) {
        this.conditions = conditions;
        this.wakeKey = wakeKey;
        this.calls = calls;
        this.optionalFunctions = optionalFunctions;
        documents =
                new DocumentCache(Digests::sha256, optionalFunctions ? SHORTEST_CACHED_DOCUMENT : Integer.MAX_VALUE);
        uncontended = new UncontendedSwapSender(calls, schema, optionalFunctions, conditions);
        Duration longestWait = Duration.ofMillis(BATCH_LOCK_TIMEOUT_MILLIS);
        batches = new GroupCommit<>(
                this,
                new GroupCommit.Limits(calls.parallelism(), LARGEST_BATCH, Integer.MAX_VALUE, longestWait),
                TimeSource.system());
        String columns = "select revision, written_at, document, inbox_ids, inbox_requests, at, "
                + PostgresSafeguards.REPLICATED_AND_WARNED + ", " + PostgresStandbyAck.column(schema);
        read = columns + " from " + schema + ".locker_read(?)";
        readAll = "select r.* from unnest(?::text[]) with ordinality u (name, place), " + schema
                + ".locker_read(u.name) r order by u.place";
        post = columns + " from " + schema + ".locker_post(?, ?, ?, ?)";
        String swapColumns = columns + ", applied, " + PostgresSafeguards.READ_ONLY;
        String fromSwap = " from " + schema + ".locker_swap(?, ?, ?, ?, ?, ?, ?)";
        swap = swapColumns + fromSwap;
        swapWithoutFlush =
                swapColumns + ", case when applied then set_config('synchronous_commit', 'off', true) end" + fromSwap;
        swapBatch = swapColumns + ", place from " + schema + ".locker_swap_batch(?, ?, ?, ?, ?, ?, ?, ?)";
        delta = " " + schema + ".locker_delta(document, revision || ' ' || written_at = ?, ?),";
        readDelta = read.replace(DOCUMENT, delta);
        // The last argument takes the lock's turn exclusively, before the function runs.
        postAlone = columns + " from " + schema + ".locker_post(?, ?, ?, ? + coalesce(length(" + schema
                + ".locker_take_turn(?, true, ?)::text), 0))";
        String fromSplice = " from " + schema + ".locker_splice(?, ?, ?, ?, ?, ?, ?) s, " + schema
                + ".locker_swap(?, s.expected, s.next, ?, ?, ?, ?)";
        swapSpliced = swapColumns + fromSplice;
        swapSigned = swapColumns + ", case when applied then " + schema
                + ".locker_tell_signed(?, ?, ?, revision, at, s.next, inbox_ids, inbox_requests) end" + fromSplice;
        names = "select " + schema + ".locker_names(?, ?, ?)";
    }

    LockRecord read(LockName name) {
        return read(name, documents.get(name));
    }

    private LockRecord resolve(LockName name, @Nullable KnownDocument known, LockRecord answer) {
        return documents.resolve(name, known, answer).orElseGet(() -> read(name, null));
    }

    private LockRecord read(LockName name, @Nullable KnownDocument known) {
        long confirmed = standbyAck.known(name);
        LockRecord answer = calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) -> sql.one(
                        row -> record(row, null),
                        known == null ? read : readDelta,
                        referringTo(known, confirmed, lockTimeoutMillis, name.value())));
        return resolve(name, known, standbyAck.confirmed(name, answer));
    }

    /** Puts the parameters of {@code locker_delta} in front of the others, if a document is known. */
    private static Object[] referringTo(@Nullable KnownDocument known, Object... values) {
        return known == null
                ? values
                : Stream.concat(Stream.of(known.version(), known.anchor()), Stream.of(values))
                        .toArray();
    }

    List<LockRecord> readAll(List<LockName> locks) {
        Object all = locks.stream().map(LockName::value).toArray(String[]::new);
        return calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.all(row -> record(row, null), readAll, all));
    }

    LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        if (requests.isEmpty() && wake.isEmpty()) {
            return read(name);
        }
        KnownDocument known = documents.get(name);
        Request<LockRecord> withoutWakeUps = posting(name, known, requests, Set.of());
        LockRecord answer = calls.change(
                wake.isEmpty() ? withoutWakeUps : posting(name, known, requests, wake),
                withoutWakeUps,
                calls.deadline());
        return documents.resolvePosted(name, known, standbyAck.confirmed(name, answer), () -> read(name, null));
    }

    /**
     * Posts of new claims run side by side, and do not see each other. A withdrawal or a release takes its turn alone,
     * because its client may leave, and the last one must see that the lock is free.
     */
    private Request<LockRecord> posting(
            LockName name, @Nullable KnownDocument known, List<String> requests, Set<String> wake) {
        boolean alone = requests.stream()
                .anyMatch(request -> request.startsWith("withdraw ") || request.startsWith("release "));
        String statement = alone ? postAlone : post;
        return (sql, lockTimeoutMillis) -> {
            List<Object> values = new ArrayList<>(Arrays.asList(referringTo(
                    known,
                    standbyAck.known(name),
                    lockTimeoutMillis,
                    name.value(),
                    requests.toArray(NOBODY),
                    wake.toArray(NOBODY),
                    lockTimeoutMillis)));
            if (alone) {
                Collections.addAll(values, name.value(), lockTimeoutMillis);
            }
            return sql.one(
                    row -> record(row, null),
                    known == null ? statement : statement.replace(DOCUMENT, delta),
                    values.toArray());
        };
    }

    SwapResult compareAndSet(Swap wanted, boolean flush) {
        KnownDocument known = documents.get(wanted.name());
        SwapResult answer = known == null ? swapWhole(wanted, flush) : swapSpliced(wanted, known, calls.deadline());
        return remember(wanted, known, answer);
    }

    int maxBatch() {
        return optionalFunctions ? LARGEST_BATCH : 1;
    }

    /** Sends swaps in one transaction, and returns the results by position. One without a result changed nothing. */
    Map<Integer, SwapResult> writeAll(List<SwapRequest> requests) {
        Map<Integer, SwapResult> results = batches.sendTogether(
                requests,
                request -> fitsBatch(request.swap())
                        && documents.get(request.swap().name()) == null);
        results.replaceAll((position, answer) -> remember(requests.get(position).swap(), null, answer));
        return results;
    }

    private SwapResult remember(Swap wanted, @Nullable KnownDocument known, SwapResult answer) {
        standbyAck.confirmed(wanted.name(), answer.record());
        return new SwapResult(
                answer.applied(), resolve(wanted.name(), answer.applied() ? null : known, answer.record()));
    }

    /** Sends a swap through {@code locker_splice}, which also lets its wake-ups refer to the document. */
    private SwapResult swapSpliced(Swap wanted, @Nullable KnownDocument known, long deadline) {
        Request<SwapResult> withoutWakeUps = splicing(wanted, known, Set.of());
        return calls.change(
                wanted.wake().isEmpty() ? withoutWakeUps : splicing(wanted, known, wanted.wake()),
                withoutWakeUps,
                deadline);
    }

    private Request<SwapResult> splicing(Swap wanted, @Nullable KnownDocument known, Set<String> wake) {
        KnownDocument.Splice splice = known == null ? null : known.spliceFor(wanted);
        String name = wanted.name().value();
        String key = wake.isEmpty() ? null : wakeKey.get();
        String statement = conditional(key == null ? swapSpliced : swapSigned, Stream.of(wanted));
        return (sql, lockTimeoutMillis) -> {
            List<@Nullable Object> values = new ArrayList<>();
            Collections.addAll(values, referringTo(known, standbyAck.known(wanted.name()), lockTimeoutMillis));
            if (key != null) {
                Collections.addAll(values, name, wake.toArray(NOBODY), key);
            }
            Collections.addAll(
                    values,
                    name,
                    known == null ? "" : known.version(),
                    wanted.expected(),
                    splice == null ? wanted.document() : splice.head(),
                    splice == null ? 0 : splice.offset(),
                    splice == null ? 0 : splice.length(),
                    splice == null ? "" : splice.tail(),
                    name,
                    wanted.taken().ids().stream()
                            .map(PostgresRecordStore::number)
                            .toArray(Long[]::new),
                    wanted.taken().all(),
                    key == null ? wake.toArray(NOBODY) : NOBODY,
                    lockTimeoutMillis);
            return sql.one(
                    row -> result(row, wanted),
                    known == null ? statement : statement.replace(DOCUMENT, delta),
                    values.toArray());
        };
    }

    private SwapResult swapWhole(Swap wanted, boolean flush) {
        SwapRequest request = new SwapRequest(wanted, flush, calls.deadline());
        return fitsBatch(wanted) ? batches.submit(request) : sendAlone(request);
    }

    private boolean fitsBatch(Swap wanted) {
        String document = wanted.document();
        return optionalFunctions && (document == null || document.length() <= LONGEST_BATCHED_DOCUMENT);
    }

    @Override
    public long roundTripNanos() {
        return calls.roundTripNanos();
    }

    @Override
    public SwapResult sendAlone(SwapRequest request) {
        return uncontended.trySend(request).orElseGet(() -> sendAnySwap(request));
    }

    private SwapResult sendAnySwap(SwapRequest request) {
        Set<String> wake = request.swap().wake();
        if (optionalFunctions && !wake.isEmpty()) {
            return swapSpliced(request.swap(), null, request.deadline());
        }
        Request<SwapResult> withoutWakeUps = swapping(request, Set.of());
        return calls.change(
                wake.isEmpty() ? withoutWakeUps : swapping(request, wake), withoutWakeUps, request.deadline());
    }

    @Override
    public Map<Integer, SwapResult> sendBatch(List<SwapRequest> requests) {
        Object[] values = batchParameters(requests);
        String statement = conditional(swapBatch, requests.stream().map(SwapRequest::swap));
        Row<Map.Entry<Integer, SwapResult>> answer = row -> {
            int position = row.getInt(11) - 1;
            return Map.entry(position, result(row, requests.get(position).swap()));
        };
        Request<List<Map.Entry<Integer, SwapResult>>> batch =
                (sql, lockTimeoutMillis) -> sql.all(answer, statement, values);
        Map<Integer, SwapResult> results = new HashMap<>();
        calls.change(batch, batch, requests.get(0).deadline())
                .forEach(row -> results.put(row.getKey(), row.getValue()));
        return results;
    }

    private static Object[] batchParameters(List<SwapRequest> requests) {
        int size = requests.size();
        String[] locks = new String[size];
        long[] expected = new long[size];
        @Nullable String[] texts = new String[size];
        String[] taken = new String[size];
        boolean[] takeAll = new boolean[size];
        String[] wake = new String[size];
        boolean flush = false;
        for (int i = 0; i < size; i++) {
            Swap wanted = requests.get(i).swap();
            locks[i] = wanted.name().value();
            expected[i] = wanted.expected();
            texts[i] = wanted.document();
            taken[i] = PostgresStatementRunner.arrayLiteral(wanted.taken().ids());
            takeAll[i] = wanted.taken().all();
            wake[i] = PostgresStatementRunner.arrayLiteral(wanted.wake());
            flush |= requests.get(i).flush();
        }
        int lockTimeoutMillis = BATCH_LOCK_TIMEOUT_MILLIS;
        long knownToStandbys = 0;
        return new Object[] {
            knownToStandbys, lockTimeoutMillis, locks, expected, texts, taken, takeAll, wake, flush, lockTimeoutMillis
        };
    }

    private Request<SwapResult> swapping(SwapRequest request, Set<String> wake) {
        Swap wanted = request.swap();
        return (sql, lockTimeoutMillis) -> sql.one(
                row -> result(row, wanted),
                conditional(request.flush() ? swap : swapWithoutFlush, Stream.of(wanted)),
                standbyAck.known(wanted.name()),
                lockTimeoutMillis,
                wanted.name().value(),
                wanted.expected(),
                wanted.document(),
                wanted.taken().ids().stream().map(PostgresRecordStore::number).toArray(Long[]::new),
                wanted.taken().all(),
                wake.toArray(NOBODY),
                lockTimeoutMillis);
    }

    private String conditional(String statement, Stream<Swap> swaps) {
        return PostgresServerRecord.requiring(conditions.ofSwaps(swaps), statement);
    }

    /** Checks for a read-only transaction, because a swap that changes nothing would not fail on a standby. */
    private static SwapResult result(ResultSet row, Swap wanted) throws SQLException {
        if (row.getBoolean(10)) {
            throw new SQLException("The transaction was read-only.", PostgresErrors.STANDBY);
        }
        boolean applied = row.getBoolean(9);
        return new SwapResult(applied, record(row, applied ? wanted.document() : null));
    }

    List<LockName> names(String prefix, String after, int limit) {
        List<LockName> names = new ArrayList<>();
        // Names with the same prefix are adjacent, so the first one without it ends the page.
        for (String name : calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) -> sql.all(row -> row.getString(1), this.names, prefix, after, limit))) {
            if (!name.startsWith(prefix)) {
                break;
            }
            names.add(new LockName(name));
        }
        return names;
    }

    private static Long number(String id) {
        return INBOX_ID.matcher(id).matches() ? Long.parseLong(id) : NONE;
    }

    /** Reads a record; the document of an applied swap is not in the answer. */
    private static LockRecord record(ResultSet row, @Nullable String written) throws SQLException {
        @Nullable String document = row.getString(3);
        return new LockRecord(
                row.getLong(1), row.getLong(2), written == null ? document : written, inbox(row), row.getLong(6));
    }

    private static List<InboxEntry> inbox(ResultSet row) throws SQLException {
        Long[] ids = PostgresStatementRunner.numbers(row, 4);
        if (ids.length == 0) {
            return List.of();
        }
        String[] requests = PostgresStatementRunner.texts(row, 5);
        List<InboxEntry> inbox = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            inbox.add(new InboxEntry(ids[i].toString(), requests[i]));
        }
        return inbox;
    }
}
