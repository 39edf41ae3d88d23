package io.locker.server.engine;

import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Footprint;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.Reply;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Checks whether this node has enough memory for the table to grow. The table's own limits affect the result of a
 * command, so they are equal on all nodes regardless of memory. This limit is instead checked by the leader, before it
 * appends a command.
 *
 * <p>Each command is charged its {@link Footprint}, and nothing is credited. When the sum reaches the limit, the table
 * is counted anew. A full table must be able to shrink, so the commands that finish claims have a reserve. Even beyond
 * that, a client can close its session, end a claim, and acknowledge its replies.
 *
 * <p>Replies come and go with each request. Only their excess over an allowance counts, so that a full node stays full
 * until a claim ends.
 *
 * <p>A node whose table is full can restart with the same heap. A follower that has less heap than the leader can run
 * out of it.
 */
final class TableMemoryLimit {
    /** The reserve is this part of the limit. */
    private static final int RESERVE_DIVISOR = 8;

    /** The pause between counts, in nanoseconds. Counting a larger table takes longer, so it is done less often. */
    private static final long PAUSE = 100_000_000L;

    private static final long PAUSE_FOR_EACH_BYTE = 3;

    private final long most;
    private final long reserve;
    private final long replyAllowance;
    private final LongSupplier unapplied;

    /** The claims that were allowed to end beyond the reserve. Each repeat would leave another reply. */
    private final Set<ClaimId> ended = new HashSet<>();

    /** The sessions that have paid with their replies since the last count, and cannot pay with them again. */
    private final Set<String> credited = new HashSet<>();

    private long data;
    private long replies;

    /** The part of both sums that was added since the last count. */
    private long charged;

    private long countedAt;
    private boolean isCounted;

    /** Creates a limit; {@code unapplied} sums the {@link #charge} of the admitted commands that are not applied. */
    TableMemoryLimit(long most, LongSupplier unapplied) {
        this.most = most;
        this.unapplied = unapplied;
        reserve = most / RESERVE_DIVISOR;
        replyAllowance = reserve / 2;
    }

    static long charge(Command command) {
        return Footprint.addedBy(command, ServerLimits.TABLE);
    }

    /** Forces a new count, because commands from other leaders may have been applied. */
    void countAnew() {
        isCounted = false;
    }

    /** Returns whether a command may be appended: it needs no memory, was applied before, or fits. */
    boolean has(Command command, LockTable table, long now) {
        long more = charge(command);
        if ((more == 0 && !(command instanceof Command.ClientCommand)) || isKnown(command, table)) {
            return true;
        }
        long limit = addsData(command) ? most : most + reserve;
        if (!isCounted || (used() + more > limit && isCountDue(more, now))) {
            count(table, now);
        }
        if (used() + more > limit && !endsClaim(command, table) && !paysWithReplies(command, more, table)) {
            return false;
        }
        data += more;
        charged += more;
        return true;
    }

    private long used() {
        return data + Math.max(0, replies - replyAllowance);
    }

    /** Charges for the reply to a request, whose size only the table knows. */
    void applied(Command command, Reply reply) {
        if (command instanceof Command.ClientCommand) {
            long bytes = Footprint.of(reply);
            replies += bytes;
            charged += bytes;
        }
    }

    private static boolean addsData(Command command) {
        return switch (command) {
            case Command.OpenSession _, Command.Acquire _ -> true;
            case Command.Attach attach -> !attach.text().isEmpty();
            case Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.Withdraw _,
                    Command.Release _,
                    Command.ReleaseOne _,
                    Command.Convert _,
                    Command.Settle _,
                    Command.BreakHolds _ -> false;
        };
    }

    /** Large commands that come and go can use up the limit within one pause, although the table is nearly empty. */
    private boolean isCountDue(long more, long now) {
        long pause = PAUSE + PAUSE_FOR_EACH_BYTE * (data + replies - charged);
        return now - countedAt >= pause || (charged > 0 && charged + more >= reserve);
    }

    private void count(LockTable table, long now) {
        data = Footprint.of(table) + unapplied.getAsLong();
        replies = Footprint.ofReplies(table);
        charged = 0;
        countedAt = now;
        isCounted = true;
        credited.clear();
        if (used() <= most) {
            ended.clear();
        }
    }

    /** Returns whether a command is a repeat. It must get its original reply, because its sender may hold the lock. */
    private static boolean isKnown(Command command, LockTable table) {
        return switch (command) {
            case Command.OpenSession open -> table.session(open.session()).isPresent();
            case Command.ClientCommand requested -> table.remembers(requested.request());
            case Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.BreakHolds _ -> false;
        };
    }

    private boolean endsClaim(Command command, LockTable table) {
        return switch (command) {
            case Command.Release release -> table.has(release.claim()) && ended.add(release.claim());
            case Command.Withdraw withdraw -> table.has(withdraw.claim()) && ended.add(withdraw.claim());
            case Command.Acquire _,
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
                    Command.BreakHolds _ -> false;
        };
    }

    /** Only a request acknowledges replies, so a client whose replies fill the table could otherwise never go on. */
    private boolean paysWithReplies(Command command, long more, LockTable table) {
        long price = Math.max(1, more);
        return replies > replyAllowance
                && command instanceof Command.ClientCommand requested
                && !credited.contains(requested.request().session())
                && Footprint.acknowledgedBy(requested.request(), table, price) >= price
                && credited.add(requested.request().session());
    }
}
