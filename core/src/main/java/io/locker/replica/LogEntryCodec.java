package io.locker.replica;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.replica.LogEntry.Digest;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.LineCodec;
import io.locker.statemachine.UnreadableDataException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes and decodes log entries as lines of text. The first line has the version, the writer and the writer's
 * sequence number.
 *
 * <pre>
 * locker-log 1 web-1-9k2 812
 * beat 7f3q
 * acquire 7f3q 41 40 orders/42 queue 7f3q/12 exclusive holder=web-1
 * mark
 * </pre>
 */
public final class LogEntryCodec {
    private static final String MAGIC = "locker-log";
    private static final long VERSION = 1;

    private LogEntryCodec() {}

    public static String encode(LogEntry entry) {
        StringBuilder text = new StringBuilder(200);
        text.append(head(entry.writer(), entry.number()));
        entry.commands().forEach(command -> text.append('\n').append(line(command)));
        if (entry.mark()) {
            text.append("\nmark");
        }
        entry.digest()
                .ifPresent(digest -> text.append("\ndigest ")
                        .append(digest.index())
                        .append(' ')
                        .append(Long.toHexString(digest.hash())));
        return text.toString();
    }

    /** Encodes the first line of an entry, without a line terminator. */
    public static String head(String writer, long number) {
        return LineCodec.line(
                out -> out.fact(MAGIC).number(VERSION).word(writer).number(number));
    }

    /** Returns the line that {@link #encode} would write for a command, without a line terminator. */
    public static String line(Command command) {
        return LineCodec.line(out -> new CommandEncoder(out).encode(command));
    }

    /**
     * Decodes an entry.
     *
     * @throws UnreadableDataException if the text was written by a later version of Locker or by another program; the
     *     message indicates which
     */
    public static LogEntry decode(String text) {
        String[] lines = text.split("\n", -1);
        try {
            LineCodec.Reader first = new LineCodec.Reader(lines[0]);
            checkVersion(first);
            Builder builder = new Builder(first.word(), first.number());
            first.end();
            for (int i = 1; i < lines.length; i++) {
                LineCodec.Reader in = new LineCodec.Reader(lines[i]);
                builder.read(in.word(), in);
                in.end();
            }
            return builder.build();
        } catch (IllegalArgumentException e) {
            throw new UnreadableDataException("The entry cannot be read. why=\"" + e.getMessage() + "\"", e);
        }
    }

    private static void checkVersion(LineCodec.Reader first) {
        String magic = first.word();
        if (!magic.equals(MAGIC)) {
            throw new IllegalArgumentException("The entry was not written by this version of Locker. begins=" + magic);
        }
        long version = first.number();
        if (version != VERSION) {
            throw new IllegalArgumentException(
                    "The entry was written by another version of Locker. version=" + version + " known=" + VERSION);
        }
    }

    /** Collects what the lines of an entry say. */
    private static final class Builder {
        private final String writer;
        private final long number;
        private final List<Command> commands = new ArrayList<>();
        private boolean mark;
        private Optional<Digest> digest = Optional.empty();

        Builder(String writer, long number) {
            this.writer = writer;
            this.number = number;
        }

        void read(String kind, LineCodec.Reader in) {
            if (kind.equals("mark")) {
                mark = true;
            } else if (kind.equals("digest")) {
                digest = Optional.of(new Digest(in.number(), Long.parseUnsignedLong(in.word(), 16)));
            } else {
                commands.add(command(kind, in));
            }
        }

        LogEntry build() {
            return new LogEntry(writer, number, commands, mark, digest);
        }
    }

    private static Command command(String kind, LineCodec.Reader in) {
        return switch (kind) {
            case "open" -> open(in);
            case "beat" -> new Command.Heartbeat(in.word());
            case "close" -> new Command.CloseSession(in.word());
            case "expire" -> new Command.ExpireSession(in.word(), in.number(), in.number());
            case "term" -> new Command.NewTerm(in.number());
            case "tick" -> new Command.Tick();
            case "lift" -> new Command.RaiseTokens(in.number());
            case "break" -> breakHolds(in);
            default -> requested(kind, in);
        };
    }

    private static Command open(LineCodec.Reader in) {
        String session = in.word();
        long lease = in.number();
        return new Command.OpenSession(session, in.text("holder"), lease);
    }

    private static Command breakHolds(LineCodec.Reader in) {
        LockName lock = new LockName(in.word());
        long token = in.number();
        String by = in.text("by");
        return new Command.BreakHolds(lock, by, in.text("reason"), token);
    }

    private static Command requested(String kind, LineCodec.Reader in) {
        return switch (kind) {
            case "acquire" -> acquire(request(in), in);
            case "withdraw" -> new Command.Withdraw(request(in), in.id());
            case "release" -> new Command.Release(request(in), in.id(), in.number());
            case "let-go" -> new Command.ReleaseOne(request(in), in.id(), new LockName(in.word()));
            case "convert" ->
                new Command.Convert(
                        request(in),
                        in.id(),
                        LockMode.valueOf(in.word()),
                        in.word().equals("queue"));
            case "settle" -> new Command.Settle(request(in), in.id(), results(in));
            case "attach" -> attach(request(in), in);
            default ->
                throw new IllegalArgumentException(
                        "This version of Locker does not support this type of command. command=" + kind);
        };
    }

    private static RequestId request(LineCodec.Reader in) {
        return new RequestId(in.word(), in.number(), in.number());
    }

    private static Command acquire(RequestId request, LineCodec.Reader in) {
        LockName lock = new LockName(in.word());
        boolean mayWait = in.word().equals("queue");
        ClaimId id = in.id();
        Demand demand = in.demand();
        Claim claim = in.claim(id, demand);
        return new Command.Acquire(request, lock, claim, mayWait);
    }

    private static Command attach(RequestId request, LineCodec.Reader in) {
        ClaimId id = in.id();
        long keep = in.number();
        return new Command.Attach(request, id, in.text("text"), keep);
    }

    private static SortedMap<ClaimId, String> results(LineCodec.Reader in) {
        SortedMap<ClaimId, String> results = new TreeMap<>();
        while (in.hasMore()) {
            results.put(in.id(), in.text("result"));
        }
        return results;
    }

    /** Writes each kind of command. */
    private record CommandEncoder(LineCodec.Writer out) {
        private LineCodec.Writer request(String kind, RequestId request) {
            return out.fact(kind)
                    .word(request.session())
                    .number(request.number())
                    .number(request.done());
        }

        LineCodec.Writer encode(Command command) {
            return switch (command) {
                case Command.OpenSession open ->
                    out.fact("open").word(open.session()).number(open.lease()).field("holder", open.holder());
                case Command.Heartbeat beat -> out.fact("beat").word(beat.session());
                case Command.CloseSession close -> out.fact("close").word(close.session());
                case Command.ExpireSession expire ->
                    out.fact("expire")
                            .word(expire.session())
                            .number(expire.beat())
                            .number(expire.term());
                case Command.NewTerm term -> out.fact("term").number(term.term());
                case Command.Tick _ -> out.fact("tick");
                case Command.RaiseTokens raise -> out.fact("lift").number(raise.micros());
                case Command.Acquire acquire ->
                    request("acquire", acquire.request())
                            .word(acquire.lock().value())
                            .word(acquire.mayWait() ? "queue" : "try")
                            .claim(acquire.claim());
                case Command.Withdraw withdraw ->
                    request("withdraw", withdraw.request()).id(withdraw.claim());
                case Command.Release release ->
                    request("release", release.request()).id(release.claim()).number(release.atLeast());
                case Command.ReleaseOne release ->
                    request("let-go", release.request())
                            .id(release.claim())
                            .word(release.lock().value());
                case Command.Convert convert ->
                    request("convert", convert.request())
                            .id(convert.claim())
                            .word(convert.mode().name())
                            .word(convert.mayWait() ? "queue" : "try");
                case Command.Settle settle -> settle(settle);
                case Command.Attach attach ->
                    request("attach", attach.request())
                            .id(attach.claim())
                            .number(attach.keep())
                            .field("text", attach.text());
                case Command.BreakHolds breaking ->
                    out.fact("break")
                            .word(breaking.lock().value())
                            .number(breaking.token())
                            .field("by", breaking.by())
                            .field("reason", breaking.reason());
            };
        }

        private LineCodec.Writer settle(Command.Settle command) {
            request("settle", command.request()).id(command.claim());
            for (Map.Entry<ClaimId, String> result : command.results().entrySet()) {
                out.id(result.getKey()).field("result", result.getValue());
            }
            return out;
        }
    }
}
