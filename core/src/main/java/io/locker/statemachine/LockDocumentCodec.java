package io.locker.statemachine;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Grant.LingeringGrant;
import io.locker.statemachine.LockView.Waiter;
import java.util.Iterator;
import java.util.function.UnaryOperator;

/**
 * Encodes and decodes the document in which a store keeps one lock: a first line with the version, then one line for
 * each fact. Absent facts are omitted, so the document of an uncontended lock is short.
 *
 * <pre>
 * locker 1
 * drawn 9
 * hold web-1/4 update token=3072 since=1700000000000000 holder=web-1%20(pid%20811) purpose=nightly
 * upgrade web-1/4
 * linger web-2/1 shared token=2048 since=1690000000000000 until=1700000060000000
 * wait web-3/17 exclusive 9 payload=add%203
 * result web-3/16 text=12
 * broken web-4/2 token=1024 by=ann reason=stuck
 * value at=1700000000000000 until=1700000300000000 text=slot-42
 * </pre>
 *
 * <p>A grant without a token was made by the write that stored this document. It gets the token of that write's
 * revision when the document and the revision are read together.
 *
 * <p>A document with an unknown version or line is refused, because skipping the line could give the lock to two
 * holders. So a new kind of line needs a new version, which all clients must understand before any of them writes it.
 *
 * <p>The document is text, so that an operator can read it with the store's own tools.
 */
public final class LockDocumentCodec {
    /** What each line of a waiting claim begins with, including the line break before it. */
    public static final String WAITER = "\nwait ";

    private static final String FIRST_LINE = "locker 1";

    private LockDocumentCodec() {}

    /** Encodes a lock. Equal locks give equal documents. */
    public static String encode(LockState lock) {
        LineCodec.Writer out = LineCodec.Writer.ofText();
        out.fact(FIRST_LINE).end();
        writeFacts(lock, out);
        return out.text();
    }

    /** Writes the facts of a lock, each on its line. */
    static void writeFacts(LockView lock, LineCodec.Writer out) {
        if (lock.drawn != 0) {
            out.fact("drawn").number(lock.drawn).end();
        }
        for (Grant grant : lock.holders.living()) {
            out.fact("hold").grant(grant).claimFields(grant.claim()).end();
        }
        lock.upgrading().ifPresent(id -> out.fact("upgrade").id(id).end());
        for (LingeringGrant end : lock.holders.lingering()) {
            out.fact("linger").grant(end.grant()).field("until", end.until());
            out.claimFields(end.grant().claim()).end();
        }
        for (Waiter waiter : lock.queue.all()) {
            out.fact("wait").claimHead(waiter.claim()).number(waiter.number());
            out.claimFields(waiter.claim()).end();
        }
        lock.notes().forEach((id, note) -> writeNote(id, note, out));
        lock.attached().ifPresent(value -> out.fact("value").attached(value).end());
    }

    private static void writeNote(ClaimId id, Reply note, LineCodec.Writer out) {
        switch (note) {
            case Reply.Settled(String result) ->
                out.fact("result").id(id).field("text", result).end();
            case Reply.Broken broken -> out.fact("broken").id(id).broken(broken).end();
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> {}
        }
    }

    /**
     * Decodes a document that {@link #encode} wrote.
     *
     * @param revision the revision of the write that carried the document; grants without a token get its token
     * @param writtenAt the store's time of that write in microseconds
     * @throws UnreadableDataException if the document is of another version, has a fact unknown to this version, or
     *     contradicts itself
     */
    public static LockState decode(LockName name, String document, long revision, long writtenAt) {
        Builder builder = new Builder(name, claim -> claim);
        int lineNumber = 1;
        try {
            String[] lines = document.split("\n", -1);
            if (!lines[0].equals(FIRST_LINE)) {
                throw new IllegalArgumentException("The document must begin with \"" + FIRST_LINE + "\".");
            }
            for (lineNumber = 2; lineNumber < lines.length; lineNumber++) {
                builder.read(lines[lineNumber - 1]);
            }
            if (!lines[lines.length - 1].isEmpty()) {
                throw new IllegalArgumentException("The last line is incomplete.");
            }
            LockState lock = builder.build();
            lock.stamp(revision, writtenAt);
            return lock;
        } catch (IllegalArgumentException e) {
            throw new UnreadableDataException(
                    "The lock's document cannot be read. why=\"" + e.getMessage() + "\" lock=" + name + " line="
                            + lineNumber,
                    e);
        }
    }

    /** Returns whether a document has an attached value, even one whose time has ended, without decoding it. */
    public static boolean hasValue(String document) {
        return document.contains("\nvalue ");
    }

    /** Returns whether a claim or an upgrade waits in a document, without decoding it. */
    public static boolean hasWaiter(String document) {
        return document.contains(WAITER) || document.contains("\nupgrade ");
    }

    /** Returns whether storing a document makes a grant, without decoding it. */
    public static boolean hasNewGrant(String document) {
        return document.lines().anyMatch(line -> line.startsWith("hold ") && !line.contains(" token="));
    }

    /** Returns the index after the id and its space in the {@link #WAITER} line that begins at an index. */
    public static int afterWaiterId(String document, int line) {
        int blank = document.indexOf(' ', line + WAITER.length());
        return blank < 0 ? document.length() : blank + 1;
    }

    /** Returns whether a document mentions a session, other than for a released hold that lingers. */
    public static boolean mentions(String document, String session) {
        for (int at = document.indexOf(session); at >= 0; at = document.indexOf(session, at + 1)) {
            if (!document.startsWith("linger ", document.lastIndexOf('\n', at) + 1)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a claim's id between spaces, which a document has only between its words. */
    public static String markerOf(ClaimId id) {
        return " ".concat(id.toString()).concat(" ");
    }

    /**
     * Rewrites the claims and ids in a document.
     *
     * @param document a document that {@link #encode} wrote; empty for an idle lock
     * @param claims maps each claim that holds or waits to its replacement
     * @param ids maps the id of any other claim to its replacement
     * @throws IllegalArgumentException if there is a fact unknown to this version
     */
    public static String renamed(String document, UnaryOperator<Claim> claims, UnaryOperator<ClaimId> ids) {
        LineCodec.Writer writer = LineCodec.Writer.ofText();
        Iterator<String> lines = document.lines().iterator();
        if (lines.hasNext()) {
            writer.fact(lines.next()).end();
        }
        while (lines.hasNext()) {
            rename(new LineCodec.Reader(lines.next()), writer, claims, ids);
        }
        return writer.text();
    }

    private static void rename(
            LineCodec.Reader in, LineCodec.Writer out, UnaryOperator<Claim> claims, UnaryOperator<ClaimId> ids) {
        String kind = in.word();
        out.fact(kind);
        switch (kind) {
            case "drawn" -> out.number(in.number());
            case "hold" -> {
                Grant grant = in.grant();
                Claim shown = claims.apply(grant.claim());
                out.grant(new Grant(shown, grant.token(), grant.since())).claimFields(shown);
            }
            case "linger" -> {
                LingeringGrant end = in.lingering();
                Grant grant = end.grant();
                Claim shown = claims.apply(grant.claim());
                out.grant(new Grant(shown, grant.token(), grant.since()));
                out.field("until", end.until()).claimFields(shown);
            }
            case "wait" -> {
                Waiter waiter = in.waiter();
                Claim shown = claims.apply(waiter.claim());
                out.claimHead(shown).number(waiter.number()).claimFields(shown);
            }
            case "upgrade" -> out.id(ids.apply(in.id()));
            case "result" -> out.id(ids.apply(in.id())).field("text", in.text("text"));
            case "broken" -> out.id(ids.apply(in.id())).broken(in.broken());
            case "value" -> out.attached(in.attached());
            default ->
                throw new IllegalArgumentException(
                        "The document has a line that this version does not support. fact=" + kind);
        }
        in.end();
        out.end();
    }

    /** Builds a lock from its facts, and refuses facts that contradict each other. */
    static final class Builder {
        private final LockState lock;
        private final UnaryOperator<Claim> own;
        private long lastNumber;

        /** Creates a builder. Each claim that holds or waits is replaced by the result of {@code own}. */
        Builder(LockName name, UnaryOperator<Claim> own) {
            lock = new LockState(name);
            this.own = own;
        }

        /** Adds the fact on one line. */
        void read(String line) {
            LineCodec.Reader reader = new LineCodec.Reader(line);
            read(reader.word(), reader);
            reader.end();
        }

        /** Adds a fact of a kind that has been read already. */
        void read(String kind, LineCodec.Reader reader) {
            switch (kind) {
                case "drawn" -> lock.drawn = reader.number();
                case "hold" -> lock.holders.add(newGrant(reader.grant()));
                case "upgrade" -> upgrade(reader.id());
                case "linger" -> lock.holders.linger(newLingering(reader.lingering()));
                case "wait" -> addWaiter(reader.waiter());
                case "result" -> lock.note(newId(reader.id()), new Reply.Settled(reader.text("text")));
                case "broken" -> lock.note(newId(reader.id()), reader.broken());
                case "value" -> lock.attached = reader.attached();
                default ->
                    throw new IllegalArgumentException(
                            "The document has a line that this version does not support. fact=" + kind);
            }
        }

        /** Returns the lock, when all facts have been added. */
        LockState build() {
            return lock;
        }

        private ClaimId newId(ClaimId id) {
            if (!(lock.standing(id) instanceof Reply.Unknown)) {
                throw new IllegalArgumentException("A claim appears twice. claim=" + id);
            }
            return id;
        }

        private Grant newGrant(Grant read) {
            Grant grant = new Grant(own.apply(read.claim()), read.token(), read.since());
            newId(grant.claim().id());
            Demand demand = grant.claim().demand();
            checkKind(demand);
            if (!lock.holders.admit(demand)) {
                throw new IllegalArgumentException(
                        "Two holds conflict. claim=" + grant.claim().id());
            }
            return grant;
        }

        private LingeringGrant newLingering(LingeringGrant end) {
            return new LingeringGrant(newGrant(end.grant()), end.until());
        }

        private void addWaiter(Waiter waiter) {
            newId(waiter.claim().id());
            checkKind(waiter.claim().demand());
            if (waiter.number() <= lastNumber || waiter.number() > lock.drawn) {
                throw new IllegalArgumentException("A claim's number is out of order or was never issued. claim="
                        + waiter.claim().id() + " number=" + waiter.number());
            }
            lastNumber = waiter.number();
            Claim claim = own.apply(waiter.claim());
            lock.queue.add(claim.id(), new Waiter(claim, waiter.number()));
        }

        private void checkKind(Demand demand) {
            if (!lock.isFree() && demand.limit() != lock.limit()) {
                throw new IllegalArgumentException("The claims disagree on the number of permits. demand=" + demand);
            }
        }

        private void upgrade(ClaimId id) {
            Grant grant = lock.holders.grant(id);
            if (grant == null || grant.claim().demand().mode() != LockMode.UPDATE) {
                throw new IllegalArgumentException("An upgrading hold must be in update mode. claim=" + id);
            }
            lock.upgrading = id;
        }
    }
}
