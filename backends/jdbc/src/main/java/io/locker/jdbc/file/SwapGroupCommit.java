package io.locker.jdbc.file;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Commits the swaps of all threads that wait for the connection in one transaction, so that they wait for the disk
 * once. No swap is answered before its commit, and none waits for others to arrive. A group of uncontended releases
 * does not wait for the disk.
 */
final class SwapGroupCommit {
    /** Bounds how long other processes wait for the write lock of the database. */
    private static final int LARGEST_GROUP = 64;

    private final SqliteTransactionRunner writer;
    private final FileWakeUpPoller wakeUps;
    private final SingleStatementSwap single;

    /** The thread that removes a swap from this queue is the only one to write it. */
    private final Queue<PendingSwap> waiting = new ConcurrentLinkedQueue<>();

    SwapGroupCommit(SqliteTransactionRunner writer, FileWakeUpPoller wakeUps) {
        this.writer = writer;
        this.wakeUps = wakeUps;
        single = new SingleStatementSwap(writer);
    }

    SwapResult compareAndSet(Swap swap) {
        return submit(new PendingSwap(swap, true));
    }

    SwapResult release(UncontendedRelease release) {
        return submit(new PendingSwap(release.swap(), false));
    }

    private SwapResult submit(PendingSwap own) {
        waiting.add(own);
        try {
            writer.inTurn(() -> {
                if (waiting.remove(own)) {
                    commit(own);
                }
                return own;
            });
        } catch (BackendUnavailableException noTurn) {
            if (waiting.remove(own)) {
                throw noTurn;
            }
        }
        return own.outcome();
    }

    private void commit(PendingSwap first) {
        List<PendingSwap> group = new ArrayList<>(List.of(first));
        try {
            List<SwapResult> results = first.needsFlush || waiting.stream().anyMatch(other -> other.needsFlush)
                    ? write(group, true)
                    : writer.withoutFlush(() -> write(group, false));
            for (int i = 0; i < group.size(); i++) {
                group.get(i).result = results.get(i);
            }
        } catch (BackendUnavailableException nothingWritten) {
            if (group.size() == 1) {
                first.failure = nothingWritten;
            } else {
                group.forEach(this::commitAlone);
            }
        } catch (RuntimeException e) {
            group.forEach(member -> member.failure = e);
        }
    }

    /** Commits one swap separately, because another swap may have caused its group to fail. */
    private void commitAlone(PendingSwap member) {
        try {
            member.result = writer.write(sql -> apply(sql, member.swap));
        } catch (RuntimeException e) {
            member.failure = e;
        }
    }

    private List<SwapResult> write(List<PendingSwap> group, boolean flushes) {
        Swap first = group.get(0).swap;
        boolean alone = waiting.isEmpty()
                && wakeUps.isClean()
                && wakeUps.others(first.wake()).isEmpty();
        SwapResult quick = alone ? single.tryOnce(first) : null;
        return quick != null ? List.of(quick) : writer.write(sql -> fillAndWrite(sql, group, flushes));
    }

    /** Adds the waiting swaps once the write lock is taken, so that each keeps its own timeout until then. */
    private List<SwapResult> fillAndWrite(SqliteStatementRunner sql, List<PendingSwap> group, boolean flushes)
            throws SQLException {
        for (PendingSwap next : List.copyOf(waiting)) {
            if (group.size() == LARGEST_GROUP) {
                break;
            }
            if ((flushes || !next.needsFlush) && waiting.remove(next)) {
                group.add(next);
            }
        }
        wakeUps.clean(sql);
        List<SwapResult> results = new ArrayList<>();
        for (PendingSwap member : group) {
            results.add(apply(sql, member.swap));
        }
        return results;
    }

    private SwapResult apply(SqliteStatementRunner sql, Swap swap) throws SQLException {
        Set<String> wake = wakeUps.others(swap.wake());
        SwapResult quick = wake.isEmpty() ? SingleStatementSwap.tryWithin(sql, swap) : null;
        return quick != null ? quick : new FileRecordStore(sql).compareAndSet(swap, wake);
    }

    /** A swap and, after its transaction, its result. */
    private static final class PendingSwap {
        private final Swap swap;
        private final boolean needsFlush;
        private volatile @Nullable SwapResult result;
        private volatile @Nullable RuntimeException failure;

        PendingSwap(Swap swap, boolean needsFlush) {
            this.needsFlush = needsFlush;
            this.swap = swap;
        }

        SwapResult outcome() {
            SwapResult committed = result;
            if (committed != null) {
                return committed;
            }
            RuntimeException failed = failure;
            throw failed != null
                    ? failed
                    : new OutcomeUnknownException(
                            "The disk did not confirm a commit within the request timeout. name="
                                    + swap.name().value(),
                            null);
        }
    }
}
