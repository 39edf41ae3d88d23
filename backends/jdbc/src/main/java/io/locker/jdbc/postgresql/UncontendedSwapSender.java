package io.locker.jdbc.postgresql;

import io.locker.jdbc.connection.SwapRequest;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.jdbc.postgresql.PostgresRequestSender.Request;
import io.locker.jdbc.product.PostgresSafeguards;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends the swaps that take a free lock, or free it again, through the cheaper {@code locker_swap_uncontended}.
 *
 * <p>On PostgreSQL and SQLite, the release of a lock that nobody awaits does not wait for the disk. A crash of the
 * server can then undo the release, and bring the lock's document back. That is safe, for three reasons:
 *
 * <ul>
 *   <li>Tokens do not go back. Such a release only deletes the document, and uses up no revision. Both databases write
 *       their log in order, so the flush of the next grant also makes the release durable.
 *   <li>The restored document is exactly the one that its revision had before. So if a delayed swap expects that
 *       revision, the swap is still correct.
 *   <li>The restored hold is removed again. On SQLite, only a crash of the whole machine undoes a commit, so the holder
 *       is dead, and its session ends. On PostgreSQL, the client may survive the crash, so its next heartbeat checks
 *       whether the hold is back. The lock looks held until that heartbeat, or for one lease if the client has died.
 * </ul>
 */
final class UncontendedSwapSender {
    private static final int FIELDS_BEFORE_INBOX = 5;

    private final PostgresRequestSender calls;
    private final ServerConditions conditions;
    private final String statement;
    private volatile boolean usable;

    UncontendedSwapSender(
            PostgresRequestSender calls, String schema, boolean hasFunction, ServerConditions conditions) {
        this.conditions = conditions;
        this.calls = calls;
        statement = "select " + schema + ".locker_swap_uncontended(?, ?, ?, ?, ?, ?), " + PostgresSafeguards.REPLICATED;
        usable = hasFunction;
    }

    /** Tries a swap; returns empty if nothing was changed, and the normal path must be used. */
    Optional<SwapResult> trySend(SwapRequest request) {
        Swap swap = request.swap();
        boolean makesOrRemoves = (swap.expected() == 0) != (swap.document() == null);
        if (!usable
                || !makesOrRemoves
                || !swap.taken().ids().isEmpty()
                || !swap.wake().isEmpty()) {
            return Optional.empty();
        }
        Request<String[]> call = (sql, lockTimeoutMillis) -> sql.one(
                row -> PostgresStatementRunner.texts(row, 1),
                PostgresServerRecord.requiring(conditions.ofSwaps(Stream.of(swap)), statement),
                swap.name().value(),
                swap.expected(),
                swap.document(),
                swap.taken().all(),
                request.flush(),
                lockTimeoutMillis);
        String[] answer = calls.change(call, call, request.deadline());
        if (answer.length == 0) {
            usable = false; // synchronous standbys need PostgresStandbyAck
            return Optional.empty();
        }
        return Optional.of(answer.length < FIELDS_BEFORE_INBOX ? shortAnswer(swap, answer) : longAnswer(swap, answer));
    }

    private static SwapResult shortAnswer(Swap swap, String[] fields) {
        long revision = Long.parseLong(fields[0]);
        long now = Long.parseLong(fields[1]);
        return new SwapResult(true, new LockRecord(revision, revision == 0 ? 0 : now, swap.document(), List.of(), now));
    }

    private static SwapResult longAnswer(Swap swap, String[] fields) {
        boolean applied = Boolean.parseBoolean(fields[0]);
        int requests = (fields.length - FIELDS_BEFORE_INBOX) / 2;
        List<InboxEntry> inbox = IntStream.range(FIELDS_BEFORE_INBOX, FIELDS_BEFORE_INBOX + requests)
                .mapToObj(id -> new InboxEntry(fields[id], fields[id + requests]))
                .toList();
        String document = applied ? swap.document() : fields[3];
        return new SwapResult(
                applied,
                new LockRecord(
                        Long.parseLong(fields[1]),
                        Long.parseLong(fields[2]),
                        document,
                        inbox,
                        Long.parseLong(fields[4])));
    }
}
