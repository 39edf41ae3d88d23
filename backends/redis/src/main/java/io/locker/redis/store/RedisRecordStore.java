package io.locker.redis.store;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BatchingStore.Write;
import io.locker.internal.text.Digests;
import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.redis.store.RedisGrantPause.Answer;
import io.locker.redis.store.SharedScriptCalls.Part;
import io.locker.redis.store.SharedScriptCalls.Result;
import io.locker.redis.topology.FoundPrimary;
import io.locker.redis.topology.RedisPrimaryConnection;
import io.locker.redis.topology.RedisPrimaryConnection.Repeatability;
import io.locker.spi.DocumentCache;
import io.locker.spi.KnownDocument;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the records of locks, with one script call for each request.
 *
 * <p>The scripts check that the server is the primary, because a writable replica would otherwise accept a grant or
 * swallow a release. {@code RedisCostTest} counts their commands.
 */
final class RedisRecordStore {
    private static final byte[] YES = Utf8.bytes("1");
    private static final byte[] NO = Utf8.bytes("0");
    private static final byte[] NONE = new byte[0];

    /** A shorter document is cheaper to send than to compare. */
    private static final int SHORTEST_CACHED_DOCUMENT = 600;

    /** A longer document would hold up the others in its call. */
    private static final int LONGEST_SHARED_DOCUMENT = 16_384;

    /** An empty record needs no time: the client then knows as much as before its first request. */
    private static final SwapResult RELEASED = new SwapResult(true, LockRecord.ABSENT);

    private final DocumentCache documents = new DocumentCache(Digests::sha1, SHORTEST_CACHED_DOCUMENT);
    private final RedisPrimaryConnection link;
    private final RedisKeys keys;
    private final RedisGrantPause pause;
    private final boolean confirmed;
    private final SharedScriptCalls takes;
    private final SharedScriptCalls releases;

    RedisRecordStore(RedisPrimaryConnection link, RedisKeys keys, RedisGrantPause pause, boolean confirmed) {
        this.pause = pause;
        this.link = link;
        this.keys = keys;
        this.confirmed = confirmed;
        takes = new SharedScriptCalls(RedisLuaScript.TAKE, keys, pause);
        releases = new SharedScriptCalls(RedisLuaScript.RELEASE, keys, null);
    }

    LockRecord read(LockName name) {
        return read(name, documents.get(name));
    }

    private LockRecord resolve(LockName name, @Nullable KnownDocument known, LockRecord answer) {
        return documents.resolve(name, known, answer).orElseGet(() -> read(name, null));
    }

    private LockRecord read(LockName name, @Nullable KnownDocument known) {
        LockRecord answer = link.run(Repeatability.REPEATABLE, (found, deadline) -> {
            LockRecord record = record(
                    pause.run(RedisLuaScript.READ, found, keys.of(name), ending(beginning(name), known), deadline));
            if (!record.isEmpty()) {
                confirm(found, deadline, false);
            }
            return record;
        });
        return resolve(name, known, answer);
    }

    List<LockRecord> readAll(List<LockName> names) {
        List<byte[]> all = new ArrayList<>(keys.ofNoLock());
        names.forEach(name -> all.add(keys.of(name).get(0)));
        Answer answer = link.run(
                Repeatability.REPEATABLE,
                (found, deadline) -> pause.run(RedisLuaScript.READ_ALL, found, all, List.of(NONE, NO), deadline));
        RedisReply said = answer.reply();
        return IntStream.range(0, names.size())
                .mapToObj(at -> record(
                        said.at(0).number(), answer.pausedUntil(), said.at(1).at(at)))
                .toList();
    }

    LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        KnownDocument known = documents.get(name);
        LockRecord answer =
                link.run(requests.isEmpty() ? Repeatability.REPEATABLE : Repeatability.ONCE, (found, deadline) -> {
                    List<byte[]> arguments = beginning(name);
                    publishing(found, arguments);
                    arguments.add(Utf8.bytes(Integer.toString(requests.size())));
                    requests.forEach(request -> arguments.add(Utf8.bytes(request)));
                    wake.forEach(session -> arguments.add(Utf8.bytes(session)));
                    Answer said =
                            pause.run(RedisLuaScript.POST, found, keys.of(name), ending(arguments, known), deadline);
                    confirm(found, deadline, !requests.isEmpty());
                    return record(said);
                });
        return documents.resolvePosted(name, known, answer, () -> read(name, null));
    }

    SwapResult compareAndSet(Swap swap) {
        return isSharedTake(swap) ? taken(swap, runShared(takes, takePart(swap))) : swap(swap);
    }

    SwapResult release(UncontendedRelease release) {
        Swap swap = release.swap();
        return isSharedRelease(release) ? released(swap, runShared(releases, releasePart(swap))) : swap(swap);
    }

    int maxBatch() {
        return confirmed ? 1 : SharedScriptCalls.MOST_LOCKS;
    }

    /**
     * Sends the takes of free locks or the uncontended releases, whichever are more, in one script call. Returns the
     * results by position; the other writes are not sent.
     */
    Map<Integer, SwapResult> writeAll(List<Write> writes) {
        List<Integer> taking = positions(writes, write -> isSharedTake(write.swap()));
        List<Integer> releasing = positions(writes, write -> isSharedRelease(write.release()));
        boolean isTake = taking.size() > releasing.size();
        List<Integer> sent = isTake ? taking : releasing;
        if (sent.isEmpty()) {
            return Map.of();
        }
        List<Part> parts = sent.stream()
                .map(position -> writes.get(position).swap())
                .map(swap -> isTake ? takePart(swap) : releasePart(swap))
                .toList();
        List<Result> answers = link.run(Repeatability.ONCE, (found, deadline) -> {
            pause.identifyIfNew(found, deadline);
            return (isTake ? takes : releases).runAll(found.wire(), parts, deadline);
        });
        Map<Integer, SwapResult> results = new HashMap<>();
        for (int i = 0; i < sent.size(); i++) {
            Swap swap = writes.get(sent.get(i)).swap();
            results.put(sent.get(i), isTake ? taken(swap, answers.get(i)) : released(swap, answers.get(i)));
        }
        return results;
    }

    private static List<Integer> positions(List<Write> writes, Predicate<Write> wanted) {
        return IntStream.range(0, writes.size())
                .filter(position -> wanted.test(writes.get(position)))
                .boxed()
                .toList();
    }

    private boolean isSharedTake(Swap swap) {
        String document = swap.document();
        boolean needsFreeLock =
                swap.expected() == 0 && swap.taken().all() && swap.taken().ids().isEmpty();
        return needsFreeLock
                && document != null
                && document.length() <= LONGEST_SHARED_DOCUMENT
                && swap.wake().isEmpty()
                && mayShare(swap.name());
    }

    private boolean isSharedRelease(@Nullable UncontendedRelease release) {
        return release != null && release.expected() != 0 && mayShare(release.name());
    }

    /** The shared scripts write nothing for replicas to confirm when they refuse, and return no differences. */
    private boolean mayShare(LockName name) {
        return !confirmed && documents.get(name) == null;
    }

    private Part takePart(Swap swap) {
        return part(swap.name(), Objects.requireNonNull(swap.document()));
    }

    private Part releasePart(Swap swap) {
        return part(swap.name(), Long.toString(swap.expected()));
    }

    private Part part(LockName lock, String argument) {
        byte[] name = Utf8.bytes(lock.value());
        return new Part(keys.hash(name), name, Utf8.bytes(argument));
    }

    private SwapResult taken(Swap swap, Result result) {
        long now = result.now();
        long pausedUntil = result.pausedUntil();
        RedisReply said = result.reply();
        return said.isList()
                ? new SwapResult(false, resolve(swap.name(), null, record(now, pausedUntil, said)))
                : new SwapResult(
                        true, new LockRecord(said.number(), now, swap.document(), List.of(), now, pausedUntil));
    }

    private SwapResult released(Swap swap, Result result) {
        if (!result.reply().isList()) {
            return RELEASED;
        }
        LockRecord before = record(result.now(), result.pausedUntil(), result.reply());
        return before.revision() == swap.expected()
                ? new SwapResult(true, written(before, "0", null))
                : new SwapResult(false, resolve(swap.name(), null, before));
    }

    private Result runShared(SharedScriptCalls calls, Part part) {
        return link.run(Repeatability.ONCE, (found, deadline) -> {
            pause.identifyIfNew(found, deadline);
            return calls.run(found.wire(), part, deadline);
        });
    }

    private SwapResult swap(Swap swap) {
        KnownDocument known = documents.get(swap.name());
        KnownDocument.Splice splice = known == null ? null : known.spliceFor(swap);
        SwapResult answer = link.run(Repeatability.ONCE, (found, deadline) -> {
            List<byte[]> arguments = beginning(swap.name());
            publishing(found, arguments);
            String document = swap.document();
            arguments.add(Utf8.bytes(Long.toString(swap.expected())));
            arguments.add(document == null ? NO : YES);
            arguments.add(document == null ? NONE : Utf8.bytes(splice == null ? document : splice.head()));
            arguments.add(swap.taken().all() ? YES : NO);
            arguments.add(Utf8.bytes(Integer.toString(swap.taken().ids().size())));
            swap.taken().ids().forEach(id -> arguments.add(Utf8.bytes(id)));
            swap.wake().forEach(session -> arguments.add(Utf8.bytes(session)));
            arguments.add(splice == null ? NO : Utf8.bytes(Integer.toString(splice.offset())));
            arguments.add(splice == null ? NO : Utf8.bytes(Integer.toString(splice.length())));
            arguments.add(splice == null ? NONE : Utf8.bytes(splice.tail()));
            Answer swapped =
                    pause.run(RedisLuaScript.SWAP, found, keys.of(swap.name()), ending(arguments, known), deadline);
            RedisReply said = swapped.reply();
            boolean applied = said.at(0).isNumber(1);
            confirm(found, deadline, applied);
            LockRecord told = record(said.at(1).number(), swapped.pausedUntil(), said.at(3));
            return new SwapResult(applied, applied ? written(told, said.at(2).text(), document) : told);
        });
        return new SwapResult(answer.applied(), resolve(swap.name(), answer.applied() ? null : known, answer.record()));
    }

    /** Returns the record after a swap: its document, and the requests that it left in the inbox. */
    private static LockRecord written(LockRecord told, String revision, @Nullable String document) {
        return document == null
                ? new LockRecord(0, 0, null, told.inbox(), told.now(), told.pausedUntil())
                : new LockRecord(
                        Long.parseLong(revision), told.now(), document, told.inbox(), told.now(), told.pausedUntil());
    }

    /** Decodes an answer that consists of the time and a hash. */
    private static LockRecord record(Answer answer) {
        return record(
                answer.reply().at(0).number(),
                answer.pausedUntil(),
                answer.reply().at(1));
    }

    /** Decodes a record from the fields of a hash. */
    private static LockRecord record(long now, long pausedUntil, RedisReply hash) {
        long revision = 0;
        long writtenAt = 0;
        String document = null;
        List<InboxEntry> inbox = new ArrayList<>();
        for (int at = 0; at < hash.list().size(); at += 2) {
            String field = hash.at(at).text();
            String value = hash.at(at + 1).text();
            switch (field) {
                case "r" -> revision = Long.parseLong(value);
                case "w" -> writtenAt = Long.parseLong(value);
                case "d" -> document = value;
                default -> inbox.add(new InboxEntry(field, value));
            }
        }
        inbox.sort(Comparator.comparingLong(entry -> Long.parseLong(entry.id())));
        return new LockRecord(revision, writtenAt, document, inbox, now, pausedUntil);
    }

    List<LockName> names(String prefix, String after, int limit) {
        byte[] from = Utf8.bytes(prefix);
        byte[] over = Utf8.bytes(after);
        boolean goesOn = Arrays.compareUnsigned(over, from) >= 0;
        RedisRequest request = new RedisRequest("ZRANGEBYLEX")
                .add(keys.names())
                .add(goesOn ? bound('(', over) : bound('[', from))
                // The byte 0xff never occurs in UTF-8, and is greater than all bytes that do.
                .add(bound('(', prefix.isEmpty() ? new byte[] {-1} : with(from, (byte) -1)))
                .add("LIMIT")
                .add(0)
                .add(limit);
        RedisReply said = link.ask(request);
        List<LockName> names = new ArrayList<>();
        for (int at = 0; at < said.list().size(); at++) {
            names.add(new LockName(said.at(at).text()));
        }
        return names;
    }

    private static byte[] bound(char kind, byte[] text) {
        byte[] bound = new byte[text.length + 1];
        bound[0] = (byte) kind;
        System.arraycopy(text, 0, bound, 1, text.length);
        return bound;
    }

    private static byte[] with(byte[] text, byte last) {
        byte[] longer = Arrays.copyOf(text, text.length + 1);
        longer[text.length] = last;
        return longer;
    }

    /** Returns the leading arguments that all scripts share. */
    private List<byte[]> beginning(LockName name) {
        return new ArrayList<>(List.of(Utf8.bytes(name.value()), confirmed ? YES : NO));
    }

    /** Appends the trailing arguments that all scripts for one lock share. */
    private static List<byte[]> ending(List<byte[]> arguments, @Nullable KnownDocument known) {
        arguments.add(known == null ? NONE : Utf8.bytes(known.version()));
        arguments.add(known == null ? NONE : Utf8.bytes(known.anchor()));
        return arguments;
    }

    private void publishing(FoundPrimary found, List<byte[]> arguments) {
        arguments.add(Utf8.bytes(found.server().hasShardedChannels() ? "SPUBLISH" : "PUBLISH"));
        arguments.add(Utf8.bytes(keys.channels()));
    }

    /** Waits for the replicas, because a failover could undo a write that too few of them have. */
    private void confirm(FoundPrimary found, long deadline, boolean changed) throws BrokenConnectionException {
        if (confirmed && !found.replicaAck().confirm(deadline)) {
            throw tooFew(changed, found);
        }
    }

    private static LockException tooFew(boolean changed, FoundPrimary found) {
        String message = "Too few Redis replicas acknowledged the write in time; check the replicas and the"
                + " address parameter 'wait'."
                + " address="
                + found.server().node();
        return changed ? new OutcomeUnknownException(message, null) : new BackendUnavailableException(message, null);
    }
}
