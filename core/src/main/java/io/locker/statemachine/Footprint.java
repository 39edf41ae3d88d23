package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.statemachine.Grant.LingeringGrant;
import io.locker.statemachine.LockView.Waiter;
import io.locker.statemachine.OpenSessions.Session;
import java.util.List;

/**
 * Estimates the bytes of heap that a table keeps, and that a command can add. No decision of the table depends on it.
 *
 * <p>A text counts wherever it appears, even if the table has only one copy. So the estimate also bounds the table's
 * snapshot, and the responses that describe its locks.
 */
public final class Footprint {
    /** The bytes of a session without its texts and replies. */
    public static final long SESSION = 600;

    private static final long LOCK = 150;
    private static final long CLAIM = 450;

    /** A value or a lingering hold, with its place in the schedule of timed changes. */
    private static final long TIMED = 450;

    /** A claim's actor in the graph of waits. */
    private static final long ACTOR = 250;

    private static final long REPLY = 100;

    /** The copy of a claim in a reply. */
    private static final long GRANT = 200;

    /** A name in a list, apart from its characters. */
    private static final long NAME = 8;

    /** The fixed sizes include texts of this length. */
    private static final int USUAL_TEXT = 25;

    private Footprint() {}

    /** Returns the size of a table without its replies. Takes time in proportion to the result. */
    public static long of(LockTable table) {
        long bytes = 0;
        for (Session session : table.sessions.all()) {
            bytes += SESSION + text(session.id) + text(session.holder) + texts(session.origin());
        }
        for (LockView lock : table.locks()) {
            bytes += of(lock);
        }
        return bytes;
    }

    /** Returns the size of the replies that the sessions of a table have not acknowledged. */
    public static long ofReplies(LockTable table) {
        return table.sessions.all().stream()
                .flatMap(session -> session.replies().values().stream())
                .mapToLong(Footprint::of)
                .sum();
    }

    /** Returns the size of a lock with its claims, its notes and its value. */
    public static long of(LockView lock) {
        long name = text(lock.name.value());
        long bytes = LOCK + (lock.attached == null ? 0 : TIMED + name + text(lock.attached.text()));
        for (Grant grant : lock.holders.living()) {
            bytes += name + of(grant.claim());
        }
        for (LingeringGrant end : lock.holders.lingering()) {
            bytes += TIMED + name + of(end.grant().claim());
        }
        for (Waiter waiter : lock.queue.all()) {
            bytes += name + of(waiter.claim());
        }
        for (Reply note : lock.notes().values()) {
            bytes += CLAIM + name + contents(note);
        }
        return bytes;
    }

    /** Returns the size of a reply that its session has not acknowledged. */
    public static long of(Reply reply) {
        return REPLY + contents(reply);
    }

    /**
     * Returns the size of the replies that the table discards when it applies a request. Stops counting at
     * {@code enough}.
     */
    public static long acknowledgedBy(Command.RequestId request, LockTable table, long enough) {
        Session session = table.sessions.get(request.session());
        long bytes = 0;
        if (session != null) {
            for (Reply reply : session.repliesUpTo(request.done())) {
                bytes += of(reply);
                if (bytes >= enough) {
                    break;
                }
            }
        }
        return bytes;
    }

    /** Returns how much a command can add to a table, apart from its reply. */
    public static long addedBy(Command command, StateMachineLimits limits) {
        return switch (command) {
            case Command.OpenSession open -> SESSION + text(open.session()) + text(limits.cut(open.holder()));
            case Command.Acquire acquire -> addedBy(acquire);
            case Command.Attach attach -> attach.text().isEmpty() ? 0 : TIMED + text(attach.text());
            case Command.Settle settle ->
                settle.results().values().stream().mapToLong(Footprint::text).sum();
            // The notes take the place of grants, and share their texts.
            case Command.BreakHolds breaking ->
                Math.max(0, text(limits.cut(breaking.by())) + text(limits.cut(breaking.reason())) - GRANT);
            case Command.Withdraw _,
                    Command.Release _,
                    Command.ReleaseOne _,
                    Command.Convert _,
                    Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _ -> 0;
        };
    }

    /** A claim on several locks stands in each of them, and there lists all the others. */
    private static long addedBy(Command.Acquire acquire) {
        List<LockName> others = acquire.claim().together();
        long bytes = (others.size() + 1L) * (LOCK + of(acquire.claim()));
        bytes += text(acquire.lock().value()) + others.size() * listed(acquire.lock());
        for (LockName name : others) {
            bytes += text(name.value()) - listed(name);
        }
        return bytes;
    }

    private static long of(Claim claim) {
        return CLAIM + (claim.origin().actor().isEmpty() ? 0 : ACTOR) + texts(claim);
    }

    private static long contents(Reply reply) {
        return switch (reply) {
            case Reply.Granted granted -> GRANT + texts(granted.grant().claim());
            case Reply.Converted converted -> GRANT + texts(converted.grant().claim());
            case Reply.Settled settled -> text(settled.result());
            case Reply.Broken broken -> text(broken.by()) + text(broken.reason());
            case Reply.Refused refused -> REPLY + text(refused.detail());
            case Reply.Deadlock deadlock ->
                deadlock.cycle().stream()
                        .mapToLong(step -> GRANT + text(step.actor()) + listed(step.lock()))
                        .sum();
            case Reply.Queued _, Reply.Busy _, Reply.Released _, Reply.Withdrawn _, Reply.Done _, Reply.Unknown _ -> 0;
        };
    }

    private static long texts(Claim claim) {
        long bytes = texts(claim.origin()) + text(claim.payload());
        for (LockName name : claim.together()) {
            bytes += listed(name);
        }
        return bytes;
    }

    private static long texts(ClaimOrigin origin) {
        return text(origin.holder()) + text(origin.purpose()) + text(origin.actor());
    }

    /** The heap has one copy of such a name, so this is its size in a snapshot or a response. */
    private static long listed(LockName name) {
        return NAME + name.value().length();
    }

    private static long text(String text) {
        return 2L * Math.max(0, text.length() - USUAL_TEXT);
    }
}
