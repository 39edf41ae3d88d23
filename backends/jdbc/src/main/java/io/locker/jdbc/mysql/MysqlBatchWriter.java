package io.locker.jdbc.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.store.BatchingStore.Outcome;
import io.locker.spi.LockRecord;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * Sends many swaps of one caller in a few transactions. This class is thread-safe.
 *
 * <p>A transaction skips the swaps whose stripes are locked, so large ones that ran side by side would skip much of
 * each other's work. They therefore take turns. The swaps are sorted by stripe, so that each transaction locks as few
 * stripes as possible.
 */
final class MysqlBatchWriter {
    /** The names of a transaction are passed as one blob, which has 65,535 bytes. A name has up to 512. */
    private static final int WRITES_PER_TRANSACTION = 127;

    static final int MAX_WRITES = 4 * WRITES_PER_TRANSACTION;

    /** A smaller transaction locks too few stripes to need a turn. */
    private static final int FEWEST_WRITES_IN_TURN = 16;

    /** A turn only saves requests, so a caller waits for it for at most a tenth of the request timeout. */
    private static final int TURN_FRACTION = 10;

    private static final int STRIPES = 256;

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;
    private final MysqlSwapSender swapSender;
    private final Function<List<LockName>, List<LockRecord>> reader;
    private final ReentrantLock turn = new ReentrantLock(true);

    MysqlBatchWriter(
            MysqlRequestSender sender,
            MysqlSchema schema,
            MysqlSwapSender swapSender,
            Function<List<LockName>, List<LockRecord>> reader) {
        this.sender = sender;
        this.schema = schema;
        this.swapSender = swapSender;
        this.reader = reader;
    }

    /** Returns the outcome of each swap. After a transaction has failed, the remaining swaps are left out. */
    List<Outcome> writeAll(List<Swap> swaps) {
        long deadline = sender.deadline();
        List<Integer> order = IntStream.range(0, swaps.size())
                .filter(position -> swapSender.fitsBatch(swaps.get(position)))
                .boxed()
                .sorted(Comparator.comparingLong(position -> stripeOf(swaps.get(position))))
                .toList();
        List<Outcome> outcomes = new ArrayList<>(Collections.nCopies(swaps.size(), Outcome.LEFT_OUT));
        for (int from = 0; from < order.size(); from += WRITES_PER_TRANSACTION) {
            List<Integer> part = order.subList(from, Math.min(order.size(), from + WRITES_PER_TRANSACTION));
            try {
                send(part.stream().map(swaps::get).toList(), deadline)
                        .forEach((place, result) -> outcomes.set(part.get(place), Outcome.of(result)));
            } catch (LockException e) {
                if (from == 0 && e.effect() == LockException.Effect.NOTHING_CHANGED) {
                    throw e;
                }
                part.forEach(position -> outcomes.set(position, Outcome.failed(e)));
                return outcomes;
            }
        }
        List<Integer> unapplied = order.stream()
                .filter(position -> outcomes.get(position).result() == null)
                .toList();
        if (!unapplied.isEmpty()) {
            findRefused(swaps, unapplied, outcomes);
        }
        return outcomes;
    }

    private static long stripeOf(Swap swap) {
        CRC32 checksum = new CRC32();
        checksum.update(swap.name().value().getBytes(UTF_8));
        return checksum.getValue() % STRIPES;
    }

    private Map<Integer, SwapResult> send(List<Swap> swaps, long deadline) {
        long waitUntil = System.nanoTime() + (deadline - System.nanoTime()) / TURN_FRACTION;
        boolean hasTurn =
                swaps.size() >= FEWEST_WRITES_IN_TURN && TimeSource.system().take(waitUntil, turn);
        try {
            return schema.repairing(() -> swapSender.sendTogether(swaps, deadline));
        } finally {
            if (hasTurn) {
                turn.unlock();
            }
        }
    }

    /** The procedure does not tell a refused swap from a skipped one, but the lock's record does. */
    private void findRefused(List<Swap> swaps, List<Integer> unapplied, List<Outcome> outcomes) {
        List<LockRecord> records;
        try {
            records = reader.apply(
                    unapplied.stream().map(swaps::get).map(Swap::name).toList());
        } catch (LockException e) {
            unapplied.forEach(position -> outcomes.set(position, Outcome.failed(e)));
            return;
        }
        for (int i = 0; i < unapplied.size(); i++) {
            Swap swap = swaps.get(unapplied.get(i));
            LockRecord record = records.get(i);
            if (record.revision() != swap.expected() || !swap.taken().fits(record.inbox())) {
                outcomes.set(unapplied.get(i), Outcome.of(new SwapResult(false, record)));
            }
        }
    }
}
