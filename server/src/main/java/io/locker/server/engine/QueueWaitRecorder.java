package io.locker.server.engine;

import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.Reply;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Measures at the leader how long claims stand in queues, however the wait ends. The replicated table does not keep
 * that, so a wait that began under another leader is not measured.
 *
 * <p>Keeping it in the table would change the format of entries and snapshots.
 *
 * <p>The metric {@code locker_wait_seconds} measures only requests that had to queue, so it is not the average time of
 * an acquire. It omits upgrades to exclusive mode.
 */
final class QueueWaitRecorder {
    /** Bounds the memory; further claims are not measured while this many are being timed. */
    private static final int MAX_TIMED = 100_000;

    /** Sorted, so that the claims of a session are adjacent. */
    private final NavigableMap<ClaimId, Long> since = new TreeMap<>();

    private LongConsumer recorder = nanos -> {};

    /** Sets the consumer of each waiting time, in nanoseconds. */
    void recordTo(LongConsumer newRecorder) {
        recorder = newRecorder;
    }

    /** Takes note of a command that was just applied to the table. */
    void applied(Command command, LockTable.CommandResult result, LockTable table, long now) {
        switch (command) {
            case Command.Acquire acquire when result.reply() instanceof Reply.Queued -> begin(acquire, table, now);
            case Command.Withdraw withdraw
            when !(result.reply() instanceof Reply.Refused) -> end(withdraw.claim(), now);
            case Command.Acquire _,
                    Command.Withdraw _,
                    Command.Release _,
                    Command.ReleaseOne _,
                    Command.Convert _,
                    Command.Settle _,
                    Command.Attach _,
                    Command.OpenSession _,
                    Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.BreakHolds _ -> {}
        }
        for (Event event : result.events()) {
            switch (event) {
                case Event.Granted granted -> end(granted.claim(), now);
                case Event.Settled settled -> end(settled.claim(), now);
                case Event.SessionEnded _ -> endAll(event.session(), now);
                case Event.Converted _, Event.Broken _, Event.Contended _ -> {}
            }
        }
    }

    private void begin(Command.Acquire acquire, LockTable table, long now) {
        ClaimId claim = acquire.claim().id();
        // A repeated request gets its original reply, even if its claim has since left the queue.
        if (since.size() < MAX_TIMED
                && table.lock(acquire.lock())
                        .filter(lock -> lock.position(claim).isPresent())
                        .isPresent()) {
            since.putIfAbsent(claim, now);
        }
    }

    private void end(ClaimId claim, long now) {
        Long began = since.remove(claim);
        if (began != null) {
            recorder.accept(now - began);
        }
    }

    private void endAll(String session, long now) {
        Map<ClaimId, Long> claims =
                since.subMap(new ClaimId(session, 1), true, new ClaimId(session, Long.MAX_VALUE), true);
        claims.values().forEach(began -> recorder.accept(now - began));
        claims.clear();
    }

    /** Forgets the waits in progress. */
    void clear() {
        since.clear();
    }
}
