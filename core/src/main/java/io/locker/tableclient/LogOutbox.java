package io.locker.tableclient;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.failure.Backoff;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.LockOperation;
import io.locker.replica.LogEntry;
import io.locker.replica.LogEntry.Digest;
import io.locker.replica.LogEntryCodec;
import io.locker.replica.ParticipantSettings;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.tableclient.PendingRequests.PendingRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Packs this participant's requests into entries. One append is in flight at a time; requests that arrive meanwhile go
 * into the next entry.
 */
final class LogOutbox {
    private static final Backoff BACKOFF = Backoff.ofMillis(40, 1_280);
    private static final int MAX_UNDELIVERED = 32;

    private final ParticipantSettings settings;
    private final PendingRequests requests;
    private final Map<Long, AwaitedRequest> unsent = new LinkedHashMap<>();
    private final Map<LockName, List<LockOperation.BreakHolds>> breaks = new LinkedHashMap<>();
    private final TreeMap<Long, Long> reads = new TreeMap<>();
    private final TreeMap<Long, SentEntry> unseen = new TreeMap<>();
    private @Nullable SentEntry inFlight;
    private long numbers;
    private long tickets;
    private final RetryDelay retry;
    private int failures;

    /** A request to open, renew or close a session. */
    private record AwaitedRequest(long ticket, Command command) {}

    /** Receives the replies to the commands of an entry. */
    interface ReplyListener {
        void requested(PendingRequest pending, Reply reply);

        void answered(long ticket, Reply reply, boolean closes);

        void broken(LockOperation.BreakHolds breaking, boolean found);
    }

    /** Receives the response to a session request or a read. */
    interface AnswerReceiver {
        void answer(long ticket, BackendResponse response);
    }

    /** An entry that this participant has submitted to the log, with the requests that it carries. */
    static final class SentEntry {
        private final LogEntry entry;
        private final List<PendingRequest> pending = new ArrayList<>();
        private final Map<Integer, AwaitedRequest> awaitedRequests = new LinkedHashMap<>();
        private final Map<LockName, List<LockOperation.BreakHolds>> breaks = new LinkedHashMap<>();
        private long index;
        private boolean failed;

        private SentEntry(LogEntry entry) {
            this.entry = entry;
        }

        LogEntry entry() {
            return entry;
        }

        long number() {
            return entry.number();
        }

        /** Returns the acquires that carry merged work, which another participant may already have applied. */
        List<PendingRequest> work() {
            return pending.stream()
                    .filter(each -> each.operation instanceof LockOperation.Acquire acquire
                            && acquire.claim().carriesWork())
                    .toList();
        }
    }

    LogOutbox(ParticipantSettings settings, PendingRequests requests, long now) {
        this.settings = settings;
        this.requests = requests;
        retry = new RetryDelay(now);
    }

    long ask(Command command) {
        tickets++;
        unsent.put(tickets, new AwaitedRequest(tickets, command));
        return tickets;
    }

    long read() {
        tickets++;
        reads.put(tickets, numbers + 1);
        return tickets;
    }

    void breakHolds(LockName name, LockOperation.BreakHolds operation) {
        breaks.computeIfAbsent(name, absent -> new ArrayList<>()).add(operation);
    }

    /** Abandons a session request or a read, and returns whether it may have been executed. */
    boolean abandon(long ticket) {
        boolean notSent = unsent.remove(ticket) != null;
        reads.remove(ticket);
        unseen.values().forEach(sent -> sent.awaitedRequests.values().removeIf(awaited -> awaited.ticket == ticket));
        return !notSent;
    }

    boolean isFree(long now) {
        return inFlight == null && now - notBefore() >= 0;
    }

    /** Returns whether appending must pause, because the log has yet to deliver too many of the submitted entries. */
    boolean isFlooded() {
        return unseen.values().stream().filter(sent -> !sent.failed).count() >= MAX_UNDELIVERED;
    }

    boolean isAppending() {
        return inFlight != null;
    }

    long notBefore() {
        return retry.endsAt(hasHeartbeat());
    }

    boolean hasHeartbeat() {
        return !unsent.isEmpty()
                && unsent.values().stream().anyMatch(awaited -> awaited.command instanceof Command.Heartbeat);
    }

    /** Removes and returns the breaks that wait to be sent. */
    List<LockOperation.BreakHolds> takeBreaks() {
        List<LockOperation.BreakHolds> taken =
                breaks.values().stream().flatMap(List::stream).toList();
        breaks.clear();
        return taken;
    }

    int failures() {
        return failures;
    }

    boolean hasWork() {
        return requests.hasUnsent() || !unsent.isEmpty() || !breaks.isEmpty() || hasUnsentRead();
    }

    /** Returns whether a read waits for an entry that has not been sent. Checking the newest read suffices. */
    private boolean hasUnsentRead() {
        return !reads.isEmpty() && reads.lastEntry().getValue() > numbers;
    }

    /** Returns an empty entry. Once the log delivers it, this participant has applied all earlier entries. */
    SentEntry barrier() {
        return hand(new EntryBuilder(List.of()).sent(false, Optional.empty()));
    }

    /** Packs the waiting requests into an entry; returns null if there is nothing to append. */
    @Nullable
    SentEntry fill(
            List<Command> maintenance,
            boolean mark,
            Optional<Digest> digest,
            ToLongFunction<LockName> holders,
            long now) {
        EntryBuilder filling = new EntryBuilder(maintenance);
        for (Iterator<AwaitedRequest> each = unsent.values().iterator(); each.hasNext() && !filling.isFull(); ) {
            filling.add(each.next());
            each.remove();
        }
        breaks.forEach((name, operations) -> filling.add(name, operations, holders.applyAsLong(name)));
        breaks.clear();
        PendingRequest next = filling.isFull() ? null : requests.take(now);
        while (next != null) {
            filling.add(next);
            next = filling.isFull() ? null : requests.take(now);
        }
        boolean says = !filling.commands.isEmpty() || !filling.breaking.isEmpty() || hasUnsentRead();
        if (!says && !mark && digest.isEmpty()) {
            return null;
        }
        return hand(filling.sent(mark, digest));
    }

    private SentEntry hand(SentEntry sent) {
        inFlight = sent;
        unseen.put(sent.number(), sent);
        if (unseen.size() > 2 * MAX_UNDELIVERED) {
            unseen.values().removeIf(old -> old.failed);
        }
        return sent;
    }

    /** Collects the commands of one entry. */
    private final class EntryBuilder {
        private final List<Command> commands;
        private final List<PendingRequest> pending = new ArrayList<>();
        private final Map<Integer, AwaitedRequest> awaitedRequests = new LinkedHashMap<>();
        private final Map<LockName, List<LockOperation.BreakHolds>> breaking = new LinkedHashMap<>();
        private int characters;

        EntryBuilder(List<Command> maintenance) {
            commands = new ArrayList<>(maintenance);
        }

        boolean isFull() {
            return commands.size() >= settings.pace().commands()
                    || characters >= settings.pace().characters();
        }

        void add(AwaitedRequest awaited) {
            awaitedRequests.put(commands.size(), awaited);
            commands.add(awaited.command);
        }

        void add(LockName name, List<LockOperation.BreakHolds> operations, long token) {
            breaking.put(name, operations);
            Set<Long> targets = new HashSet<>();
            for (LockOperation.BreakHolds operation : operations) {
                long target = operation.token() == 0 ? token : operation.token();
                if (target != 0 && targets.add(target)) {
                    commands.add(new Command.BreakHolds(name, operation.by(), operation.reason(), target));
                }
            }
        }

        void add(PendingRequest request) {
            Command command = requests.command(request);
            characters += LogEntryCodec.line(command).length();
            pending.add(request);
            commands.add(command);
        }

        SentEntry sent(boolean mark, Optional<Digest> digest) {
            numbers++;
            SentEntry sent = new SentEntry(new LogEntry(settings.writer(), numbers, commands, mark, digest));
            sent.pending.addAll(pending);
            sent.awaitedRequests.putAll(awaitedRequests);
            sent.breaks.putAll(breaking);
            return sent;
        }
    }

    private SentEntry landed() {
        SentEntry sent = inFlight;
        if (sent == null) {
            throw new IllegalStateException("No append is under way.");
        }
        inFlight = null;
        return sent;
    }

    SentEntry appended(long index) {
        SentEntry sent = landed();
        sent.index = index;
        failures = 0;
        return sent;
    }

    /** Handles a failed append: queues its lock operations again, and fails its session requests and all reads. */
    SentEntry failed(LockException why, long now, AnswerReceiver answers) {
        SentEntry sent = landed();
        failures++;
        retry.start(BACKOFF.delay(failures), now);
        if (unseen.containsKey(sent.number())) {
            again(sent, why, answers);
            failReads(why, answers);
        }
        return sent;
    }

    private void again(SentEntry sent, LockException why, AnswerReceiver answers) {
        sent.failed = true;
        sent.pending.forEach(requests::again);
        sent.breaks.forEach((name, operations) ->
                breaks.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(operations));
        sent.breaks.clear();
        sent.awaitedRequests
                .values()
                .forEach(awaited -> answers.answer(awaited.ticket, new BackendResponse.Failed(why)));
        sent.awaitedRequests.clear();
    }

    private void failReads(LockException why, AnswerReceiver answers) {
        reads.keySet().forEach(ticket -> answers.answer(ticket, new BackendResponse.Failed(why)));
        reads.clear();
    }

    /** Fails the unsent session requests and all reads, because the log cannot be used. */
    void failAwaitedRequests(LockException why, AnswerReceiver answers) {
        unsent.keySet().forEach(ticket -> answers.answer(ticket, new BackendResponse.Failed(why)));
        unsent.clear();
        failReads(why, answers);
    }

    /**
     * Returns the entries that the log confirmed up to this index but never delivered, and queues their operations
     * again.
     */
    List<SentEntry> lostBefore(long index, LockException why, AnswerReceiver answers) {
        List<SentEntry> lost = new ArrayList<>();
        for (SentEntry sent : unseen.values()) {
            if (sent.index != 0 && sent.index <= index && !sent.failed) {
                lost.add(sent);
            }
        }
        for (SentEntry sent : lost) {
            unseen.remove(sent.number());
            again(sent, why, answers);
        }
        return lost;
    }

    private static boolean broke(LogEntry entry, List<Reply> replies, LockName name, long token) {
        return IntStream.range(0, replies.size())
                .anyMatch(i -> replies.get(i) instanceof Reply.Done
                        && entry.commands().get(i) instanceof Command.BreakHolds command
                        && command.lock().equals(name)
                        && command.token() == token);
    }

    /** Handles one of this participant's own entries, and passes the reply for each request in it to the listener. */
    void seen(LogEntry entry, List<Reply> replies, ReplyListener listener) {
        SentEntry sent = unseen.remove(entry.number());
        for (int i = 0; i < replies.size(); i++) {
            Reply reply = replies.get(i);
            Command command = entry.commands().get(i);
            PendingRequest pending =
                    command instanceof Command.ClientCommand requested ? requests.answered(requested.request()) : null;
            AwaitedRequest awaited = sent == null ? null : sent.awaitedRequests.get(i);
            if (pending != null) {
                listener.requested(pending, reply);
            } else if (awaited != null) {
                listener.answered(awaited.ticket, reply, command instanceof Command.CloseSession);
            }
        }
        if (sent != null) {
            sent.breaks.forEach((name, operations) -> operations.forEach(
                    operation -> listener.broken(operation, broke(entry, replies, name, operation.token()))));
        }
        while (!reads.isEmpty() && reads.firstEntry().getValue() <= entry.number()) {
            listener.answered(reads.pollFirstEntry().getKey(), Reply.DONE, false);
        }
    }
}
