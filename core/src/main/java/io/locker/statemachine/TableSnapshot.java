package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.statemachine.OpenSessions.Session;
import io.locker.statemachine.Reply.Refusal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The line-based text form of a lock table. It contains the version, the clock, the sessions with their unacknowledged
 * replies, and the locks with the facts of their {@linkplain LockDocumentCodec documents}. The last line holds the line
 * count, so that a truncated snapshot is detected.
 *
 * <pre>
 * locker-table 1
 * clock 1700000000000000 3 1700000000000042
 * session web-1 1690000000000000 15000000 812 1699999999000000 40 holder=web-1%20(pid%20811)
 * reply 41 queued 0 2
 * lock orders/42
 * drawn 2
 * hold web-2/7 exclusive token=1740800000000043008 since=1699999990000000
 * wait web-1/12 exclusive 2
 * end 8
 * </pre>
 */
public final class TableSnapshot {
    private static final String FIRST_LINE = "locker-table 1";
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final long time;
    private final long term;
    private final long grants;
    private final List<Session> sessions;
    private final List<Supplier<LockView>> locks;

    private TableSnapshot(
            LockTable table, UnaryOperator<Session> session, Function<LockState, Supplier<LockView>> lock) {
        time = table.time();
        term = table.term();
        grants = table.grants();
        sessions = new ArrayList<>(table.sessions.size());
        locks = new ArrayList<>(table.locks.size());
        table.sessions.all().forEach(each -> sessions.add(session.apply(each)));
        table.locks.all().forEach(each -> locks.add(lock.apply(each)));
    }

    /**
     * Captures the current state of a table, which must not change during this call. That is faster than writing it,
     * and any one thread may write the snapshot while further commands are applied.
     */
    public static TableSnapshot of(LockTable table) {
        return new TableSnapshot(table, Session::copy, TableSnapshot::held);
    }

    /** Captures one lock. Most locks have just one holder, which takes little space. */
    private static Supplier<LockView> held(LockState lock) {
        Grant only = lock.onlyGrant();
        if (only == null) {
            LockView copy = lock.copy();
            return () -> copy;
        }
        LockName name = lock.name();
        long drawn = lock.drawn();
        return () -> {
            LockState again = new LockState(name);
            again.drawn = drawn;
            again.holders.add(only);
            return again;
        };
    }

    /** Writes the table line by line, without line terminators. */
    public void write(Consumer<String> lines) {
        long[] count = {0};
        LineCodec.Writer out = LineCodec.Writer.ofLines(line -> {
            count[0]++;
            lines.accept(line);
        });
        writeHead(time, term, grants, out);
        for (Session session : sessions) {
            writeSession(session, out);
        }
        for (Supplier<LockView> held : locks) {
            writeLock(held.get(), out);
        }
        writeEnd(count[0], out);
    }

    /** Writes a table line by line, without line terminators. The table must not change during this call. */
    public static void write(LockTable table, Consumer<String> lines) {
        new TableSnapshot(table, session -> session, lock -> () -> lock).write(lines);
    }

    private static void writeHead(long time, long term, long grants, LineCodec.Writer out) {
        out.fact(FIRST_LINE).end();
        out.fact("clock").number(time).number(term).number(grants).end();
    }

    private static void writeLock(LockView lock, LineCodec.Writer out) {
        out.fact("lock").word(lock.name().value()).end();
        LockDocumentCodec.writeFacts(lock, out);
    }

    private static void writeEnd(long lines, LineCodec.Writer out) {
        out.fact("end").number(lines).end();
    }

    private static void writeSession(Session session, LineCodec.Writer out) {
        out.fact("session").word(session.id).number(session.opened).number(session.lease);
        out.number(session.beat()).number(session.lastBeat()).number(session.done());
        out.field("holder", session.holder).end();
        session.replies().forEach((number, reply) -> {
            out.fact("reply").number(number);
            writeReply(reply, out);
            out.end();
        });
    }

    static long digest(LockTable table) {
        Digest digest = new Digest();
        write(table, digest);
        return digest.value();
    }

    /** The 64-bit FNV-1a hash of the characters of a sequence of lines; see {@link LockTable#digest()}. */
    public static final class Digest implements Consumer<String> {
        private long hash = FNV_BASIS;

        @Override
        public void accept(String line) {
            long next = hash;
            for (int i = 0; i < line.length(); i++) {
                next = (next ^ line.charAt(i)) * FNV_PRIME;
            }
            hash = (next ^ '\n') * FNV_PRIME;
        }

        /** Returns the digest of the lines so far; that of a table after all lines of {@link TableSnapshot#write}. */
        public long value() {
            return hash;
        }
    }

    /**
     * Reads the lines that {@link #write} wrote, and returns a table that behaves like the one that was written.
     *
     * @throws UnreadableDataException if the snapshot is of another version, is not complete, contains data unknown to
     *     this version, or contradicts itself
     */
    public static LockTable read(Iterator<String> lines, StateMachineLimits limits) {
        return read(lines, limits, line -> {});
    }

    /**
     * Reads a table and re-encodes it in the same pass, which is faster than writing the table afterwards.
     *
     * @param again receives the lines that {@link #write} would produce for the returned table
     * @throws UnreadableDataException if the snapshot is of another version, is not complete, contains data unknown to
     *     this version, or contradicts itself
     */
    public static LockTable read(Iterator<String> lines, StateMachineLimits limits, Consumer<String> again) {
        TableBuilder builder = new TableBuilder(limits, again);
        long line = 0;
        try {
            while (lines.hasNext()) {
                builder.read(lines.next(), line);
                line++;
            }
            return builder.build();
        } catch (IllegalArgumentException e) {
            throw new UnreadableDataException(
                    "The snapshot cannot be read. why=\"" + e.getMessage() + "\" line=" + (line + 1), e);
        }
    }

    /** Writes a reply as words and fields. */
    static void writeReply(Reply reply, LineCodec.Writer out) {
        switch (reply) {
            case Reply.Granted granted ->
                out.word("granted")
                        .grant(granted.grant())
                        .claimFields(granted.grant().claim());
            case Reply.Converted converted ->
                out.word("converted")
                        .grant(converted.grant())
                        .claimFields(converted.grant().claim());
            case Reply.Queued queued ->
                out.word("queued").number(queued.position()).number(queued.number());
            case Reply.Refused refused ->
                out.word("refused").word(refused.reason().name()).field("detail", refused.detail());
            case Reply.Broken broken -> out.word("broken").broken(broken);
            case Reply.Settled settled -> out.word("settled").field("text", settled.result());
            case Reply.Deadlock deadlock -> {
                out.word("deadlock");
                deadlock.cycle()
                        .forEach(wait -> out.word(wait.actor())
                                .id(wait.claim())
                                .word(wait.lock().value()));
            }
            case Reply.Busy _ -> out.word("busy");
            case Reply.Released _ -> out.word("released");
            case Reply.Withdrawn _ -> out.word("withdrawn");
            case Reply.Done _ -> out.word("done");
            case Reply.Unknown _ -> out.word("unknown");
        }
    }

    /** Reads what {@link #writeReply} wrote. */
    static Reply readReply(LineCodec.Reader in) {
        String kind = in.word();
        return switch (kind) {
            case "granted" -> new Reply.Granted(in.grant());
            case "converted" -> new Reply.Converted(in.grant());
            case "queued" -> new Reply.Queued(LineCodec.parseInt(in.word()), in.number());
            case "refused" -> new Reply.Refused(Refusal.valueOf(in.word()), in.text("detail"));
            case "broken" -> in.broken();
            case "settled" -> new Reply.Settled(in.text("text"));
            case "deadlock" -> new Reply.Deadlock(readCycle(in));
            case "busy" -> Reply.BUSY;
            case "released" -> Reply.RELEASED;
            case "withdrawn" -> Reply.WITHDRAWN;
            case "done" -> Reply.DONE;
            case "unknown" -> Reply.UNKNOWN;
            default ->
                throw new IllegalArgumentException(
                        "This version of Locker does not support this type of reply. reply=" + kind);
        };
    }

    private static List<Reply.DeadlockStep> readCycle(LineCodec.Reader in) {
        List<Reply.DeadlockStep> cycle = new ArrayList<>();
        while (in.hasMore()) {
            cycle.add(new Reply.DeadlockStep(in.word(), in.id(), new LockName(in.word())));
        }
        return cycle;
    }

    /** Builds a table from its lines, and re-encodes each session and each lock once it is complete. */
    private static final class TableBuilder {
        private final StateMachineLimits limits;
        private final LineCodec.Writer again;
        private final SharedCopies copies = new SharedCopies();
        private @Nullable LockTable table;
        private @Nullable Session session;
        private LockDocumentCodec.@Nullable Builder lock;
        private boolean complete;

        TableBuilder(StateMachineLimits limits, Consumer<String> again) {
            this.limits = limits;
            this.again = LineCodec.Writer.ofLines(again);
        }

        void read(String line, long before) {
            if (before == 0) {
                if (!line.equals(FIRST_LINE)) {
                    throw new IllegalArgumentException("The snapshot must begin with \"" + FIRST_LINE + "\".");
                }
                return;
            }
            if (complete) {
                throw new IllegalArgumentException("The snapshot has data after its last line.");
            }
            LineCodec.Reader in = new LineCodec.Reader(line, copies);
            String kind = in.word();
            switch (kind) {
                case "clock" -> readClock(in);
                case "session" -> readSession(in);
                case "reply" -> readReplyOfSession(in);
                case "lock" -> beginLock(new LockName(in.word()));
                case "end" -> readEnd(in, before);
                default -> readFact(kind, in);
            }
            in.end();
        }

        private void readClock(LineCodec.Reader in) {
            if (table != null) {
                throw new IllegalArgumentException("The clock appears twice.");
            }
            long time = in.number();
            long term = in.number();
            long grants = in.number();
            LockTable begun = new LockTable(0, limits);
            begun.restore(time, term);
            begun.locks.raiseTokens(grants);
            writeHead(begun.time(), begun.term(), begun.grants(), again);
            table = begun;
        }

        private void readSession(LineCodec.Reader in) {
            if (lock != null) {
                throw new IllegalArgumentException("Sessions must come before locks.");
            }
            endSession();
            String id = in.word();
            long opened = in.number();
            long lease = in.number();
            long beat = in.number();
            long lastBeat = in.number();
            long done = in.number();
            Session opening = new Session(id, in.text("holder"), lease, opened);
            opening.restore(beat, lastBeat, done);
            if (table().sessions.get(id) != null) {
                throw new IllegalArgumentException("A session appears twice. session=" + id);
            }
            table().sessions.add(opening);
            session = opening;
        }

        private void endSession() {
            if (session != null) {
                writeSession(session, again);
                session = null;
            }
        }

        private void readReplyOfSession(LineCodec.Reader in) {
            if (session == null) {
                throw new IllegalArgumentException("A reply must follow its session.");
            }
            session.remember(in.number(), readReply(in));
        }

        private void beginLock(LockName name) {
            endSession();
            endLock();
            lock = new LockDocumentCodec.Builder(name, this::own);
        }

        private void readFact(String kind, LineCodec.Reader in) {
            if (lock == null) {
                throw new IllegalArgumentException("This version of Locker does not support this type of line.");
            }
            lock.read(kind, in);
        }

        private void readEnd(LineCodec.Reader in, long before) {
            endSession();
            endLock();
            long count = in.number();
            if (count != before) {
                throw new IllegalArgumentException("Lines are missing. written=" + count + " read=" + before);
            }
            writeEnd(count, again);
            complete = true;
        }

        private Claim own(Claim claim) {
            Session owner = table().sessions.get(claim.id().session());
            return owner == null ? claim : owner.own(claim);
        }

        private void endLock() {
            if (lock == null) {
                return;
            }
            LockState built = lock.build();
            for (ClaimId id : built.claims()) {
                Session owner = table().sessions.get(id.session());
                if (owner == null) {
                    throw new IllegalArgumentException("A claim belongs to no session. claim=" + id);
                }
                owner.place(id, with(built.name(), owner.locksOf(id)));
            }
            if (!table().locks.restore(built)) {
                throw new IllegalArgumentException("A lock is idle, or appears twice. lock=" + built.name());
            }
            writeLock(built, again);
            lock = null;
        }

        private static List<LockName> with(LockName name, List<LockName> others) {
            if (others.isEmpty()) {
                return List.of(name);
            }
            TreeSet<LockName> names = new TreeSet<>(others);
            names.add(name);
            return List.copyOf(names);
        }

        private LockTable table() {
            if (table == null) {
                throw new IllegalArgumentException("The snapshot's clock line is missing.");
            }
            return table;
        }

        LockTable build() {
            if (!complete) {
                throw new IllegalArgumentException("The snapshot's end line is missing.");
            }
            LockTable built = table();
            built.locks.list();
            for (LockState each : built.locks.all()) {
                each.holders.living().forEach(grant -> note(grant.claim(), built));
                each.queue.all().forEach(waiter -> note(waiter.claim(), built));
            }
            return built;
        }

        private static void note(Claim claim, LockTable built) {
            Session owner = claim.origin().actor().isEmpty()
                    ? null
                    : built.sessions.get(claim.id().session());
            if (owner != null) {
                built.waits.add(claim, owner.locksOf(claim.id()));
            }
        }
    }
}
