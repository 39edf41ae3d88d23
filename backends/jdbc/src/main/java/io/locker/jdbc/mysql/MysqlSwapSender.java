package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlStatement.call;
import static io.locker.jdbc.mysql.MysqlStatement.digits;
import static io.locker.jdbc.mysql.MysqlStatement.lengthOf;

import io.locker.api.LockException;
import io.locker.internal.store.GroupCommit;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.connection.SwapRequest;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.spi.LockRecord;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Sends swaps. Those that concern no other client share transactions, or take a short form, if the database has the
 * procedures of optional.sql.
 *
 * <p>Every release waits for the disk, because a session cannot relax its own durability.
 *
 * <p>Every write locks its stripe, also a removal. The installed {@code locker_swap} compares under that lock and then
 * writes without a condition, so a plain {@code DELETE} could undo a grant of another client.
 *
 * <p>A batch skips locked stripes instead of waiting for them in order. A waiting batch would hold its other stripes,
 * so one blocked lock would block many. It leaves out swaps that wake sessions, whose rows it could not lock in order.
 *
 * <p>A single {@code DELETE} that locks the stripe in a subquery would depend on the order of its plan, and on the
 * session's isolation level.
 */
final class MysqlSwapSender implements GroupCommit.Sender<SwapRequest, SwapResult> {
    /** A batch keeps its stripes locked until it commits, and there are only 256. */
    private static final int LARGEST_BATCH = 64;

    private static final int LARGEST_BATCH_CHARACTERS = 65_536;
    private static final Duration LONGEST_WAIT_FOR_BATCH = Duration.ofMillis(50);
    private static final int REVISION_DIGITS = 19;

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;
    private final ServerConditions conditions;
    private final GroupCommit<SwapRequest, SwapResult> batches;

    /** Creates a sender for a server whose packets have room for {@code maxDocument} characters. */
    MysqlSwapSender(MysqlRequestSender sender, MysqlSchema schema, int maxDocument, ServerConditions conditions) {
        this.conditions = conditions;
        this.sender = sender;
        this.schema = schema;
        int characters = Math.min(maxDocument / 2, LARGEST_BATCH_CHARACTERS);
        batches = new GroupCommit<>(
                this,
                new GroupCommit.Limits(sender.parallelism(), LARGEST_BATCH, characters, LONGEST_WAIT_FOR_BATCH),
                TimeSource.system());
    }

    SwapResult compareAndSet(Swap swap) {
        SwapRequest request = new SwapRequest(swap, true, sender.deadline());
        return fitsBatch(swap) ? batches.submit(request) : sendAlone(request);
    }

    /** Sends swaps in one transaction, and returns the results of those that were applied, by position. */
    Map<Integer, SwapResult> sendTogether(List<Swap> swaps, long deadline) {
        List<SwapRequest> requests = swaps.stream()
                .map(swap -> new SwapRequest(swap, true, deadline))
                .toList();
        return batches.sendTogether(requests, request -> fitsBatch(request.swap()));
    }

    boolean fitsBatch(Swap swap) {
        return isPlain(swap) && schema.optional().canSwap();
    }

    /**
     * A batch wakes no session, because it could not lock their rows in the order that other transactions use. Its
     * encoding cannot express an empty document or a negative revision.
     */
    private static boolean isPlain(Swap swap) {
        return swap.taken().ids().isEmpty()
                && swap.wake().isEmpty()
                && !"".equals(swap.document())
                && swap.expected() >= 0;
    }

    @Override
    public long roundTripNanos() {
        return sender.roundTripNanos();
    }

    @Override
    public SwapResult sendAlone(SwapRequest request) {
        Swap swap = request.swap();
        boolean createsOrRemoves = (swap.expected() == 0) != (swap.document() == null);
        Optional<String> condition = conditions.ofSwaps(Stream.of(swap));
        List<RecordRow> rows = List.of();
        if (createsOrRemoves && fitsBatch(swap)) {
            rows = callOptional(uncontended(swap).requiring(condition), RecordRow::read, request.deadline());
        }
        if (rows.isEmpty()) {
            rows = sender.change(general(swap).requiring(condition), RecordRow::read, request.deadline());
        }
        boolean applied = rows.get(0).startsAppliedSwap();
        return new SwapResult(
                applied,
                RecordRow.records(rows, applied ? swap.document() : null).get(0));
    }

    private MysqlStatement uncontended(Swap swap) {
        return call(
                schema.name("swap_uncontended"),
                swap.name().value(),
                swap.expected(),
                swap.document(),
                swap.taken().all());
    }

    private MysqlStatement general(Swap swap) {
        List<String> taken = swap.taken().ids().stream().distinct().toList();
        return call(
                schema.name("swap"),
                swap.name().value(),
                swap.expected(),
                swap.document(),
                String.join(",", taken),
                taken.size(),
                swap.taken().all(),
                MysqlStatement.sessionList(swap.wake()));
    }

    @Override
    public Map<Integer, SwapResult> sendBatch(List<SwapRequest> requests) {
        StringJoiner names = new StringJoiner("\n");
        StringBuilder swaps = new StringBuilder();
        for (SwapRequest request : requests) {
            names.add(request.swap().name().value());
            String document = Objects.requireNonNullElse(request.swap().document(), "");
            swaps.append(digits(request.swap().expected(), REVISION_DIGITS))
                    .append(lengthOf(document))
                    .append(document);
        }
        List<Map<Integer, SwapResult>> rows = callOptional(
                call(schema.name("swap_batch"), names.toString(), swaps.toString())
                        .requiring(conditions.ofSwaps(requests.stream().map(SwapRequest::swap))),
                row -> results(requests, MysqlStatement.text(row, 1), row.getLong(2)),
                requests.get(0).deadline());
        return rows.isEmpty() ? Map.of() : rows.get(0);
    }

    private static Map<Integer, SwapResult> results(List<SwapRequest> requests, String revisionList, long now) {
        Map<Integer, SwapResult> results = new HashMap<>();
        String[] revisions = revisionList.split(",", -1);
        for (int i = 0; i < revisions.length - 1; i++) {
            long revision = Long.parseLong(revisions[i]);
            if (revision >= 0) {
                String document = requests.get(i).swap().document();
                LockRecord record = new LockRecord(revision, revision == 0 ? 0 : now, document, List.of(), now);
                results.put(i, new SwapResult(true, record));
            }
        }
        return results;
    }

    /** Returns no rows if the procedure is gone or this user may not execute it; nothing has changed then. */
    private <T> List<T> callOptional(MysqlStatement call, Row<T> reader, long deadline) {
        try {
            return sender.change(call, reader, deadline);
        } catch (LockException e) {
            if (!MysqlErrors.isProcedureUnusable(e)) {
                throw e;
            }
            schema.optional().avoidSwapping();
            return List.of();
        }
    }
}
