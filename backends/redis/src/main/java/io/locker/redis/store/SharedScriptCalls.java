package io.locker.redis.store;

import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.PendingRedisRequest;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.connection.RedisErrors;
import io.locker.redis.connection.RedisErrors.Verdict;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent callers share one call of a script that serves several locks.
 *
 * <p>A call accepts further locks until the {@code RedisPipeline} writes it. So no caller waits for a timer, and calls
 * grow only while other callers are busy. All keys of a store are in one slot.
 *
 * <p>Always waiting for the outstanding responses would make calls larger still, but add up to a round trip with only
 * two threads. Writing each call at once would cost the server more. Requests with {@code wait}, or on a long queue,
 * use the general script.
 */
final class SharedScriptCalls {
    /** Redis serves no other client during a script. */
    static final int MOST_LOCKS = 64;

    private static final byte[] NO_NAME = {};
    private static final byte[] UNCONFIRMED = {'0'};

    private final RedisLuaScript script;
    private final List<byte[]> commonKeys;
    private final @Nullable RedisGrantPause pause;
    private volatile @Nullable Call latest;

    /** One lock's part of a call: the key of its hash, its name, and the script's argument for it. */
    static final class Part {
        private final byte[] key;
        private final byte[] name;
        private final byte[] argument;

        Part(byte[] key, byte[] name, byte[] argument) {
            this.key = key;
            this.name = name;
            this.argument = argument;
        }
    }

    /** The script's time, the end of the pause or 0, and the result for one lock. */
    record Result(long now, long pausedUntil, RedisReply reply) {}

    /** A part with its place in the call, counted from 1, and the parts before it. */
    private record Joined(Part part, int place, @Nullable Joined previous) {
        boolean hasRoomFor(Part other) {
            for (Joined joined = this; joined != null; joined = joined.previous) {
                if (Arrays.equals(joined.part.name, other.name)) {
                    return false;
                }
            }
            return place < MOST_LOCKS;
        }
    }

    /** Creates the calls of a script. Only one that observes the server gets the pause. */
    SharedScriptCalls(RedisLuaScript script, RedisKeys keys, @Nullable RedisGrantPause pause) {
        this.pause = pause;
        this.script = script;
        commonKeys = keys.ofNoLock();
    }

    /** Runs the script for one lock. A refusal may be due to another lock, so the caller then tries alone. */
    Result run(RedisConnection wire, Part part, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        Call call = latest;
        int place = call == null || !call.wire.equals(wire) ? 0 : call.join(part);
        if (call == null || place == 0) {
            call = new Call(wire, script.beginCall(), part);
            place = 1;
            latest = call;
            wire.send(call);
        }
        try {
            return result(read(new RedisReply(wire.await(call, deadline))), place);
        } catch (RedisErrorReplyException refusal) {
            Verdict verdict = RedisErrors.verdict(refusal);
            if (!refusal.is("NOSCRIPT") && (verdict == Verdict.UNCLEAR || verdict == Verdict.FORBIDDEN)) {
                throw refusal;
            }
            return runAll(wire, List.of(part), deadline).get(0);
        }
    }

    /** Runs the script for up to {@value #MOST_LOCKS} different locks, in a call that no other caller joins. */
    List<Result> runAll(RedisConnection wire, List<Part> parts, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        List<byte[]> keys = new ArrayList<>(commonKeys);
        List<byte[]> arguments = new ArrayList<>(List.of(NO_NAME, UNCONFIRMED));
        for (Part part : parts) {
            keys.add(part.key);
            arguments.add(part.name);
            arguments.add(part.argument);
        }
        if (pause != null) {
            keys.add(pause.key());
            arguments.add(pause.argument());
        }
        RedisGrantPause.Answer all = read(script.run(wire, keys, arguments, deadline));
        List<Result> results = new ArrayList<>(parts.size());
        for (int place = 1; place <= parts.size(); place++) {
            results.add(result(all, place));
        }
        return results;
    }

    private RedisGrantPause.Answer read(RedisReply said) {
        return pause == null ? new RedisGrantPause.Answer(said, 0) : pause.read(said);
    }

    private static Result result(RedisGrantPause.Answer all, int place) {
        return new Result(
                all.reply().at(0).number(), all.pausedUntil(), all.reply().at(place));
    }

    /** Takes no lock, because a caller that loses its processor must not hold up the thread that writes. */
    private final class Call extends PendingRedisRequest {
        private final RedisConnection wire;
        private final RedisRequest request;

        /** Null once the call is being written. */
        private final AtomicReference<@Nullable Joined> last;

        Call(RedisConnection wire, RedisRequest request, Part first) {
            super(request);
            this.wire = wire;
            this.request = request;
            last = new AtomicReference<>(new Joined(first, 1, null));
        }

        /** Adds a part, and returns its place; 0 if it needs another call. */
        int join(Part part) {
            while (true) {
                Joined before = last.get();
                if (before == null || !before.hasRoomFor(part)) {
                    return 0;
                }
                if (last.compareAndSet(before, new Joined(part, before.place + 1, before))) {
                    return before.place + 1;
                }
            }
        }

        @Override
        public RedisRequest seal() {
            Joined all = last.getAndSet(null);
            if (all != null) {
                Part[] parts = new Part[all.place];
                for (Joined joined = all; joined != null; joined = joined.previous) {
                    parts[joined.place - 1] = joined.part;
                }
                request.add(commonKeys.size() + (long) parts.length + (pause == null ? 0 : 1));
                commonKeys.forEach(request::add);
                for (Part part : parts) {
                    request.add(part.key);
                }
                if (pause != null) {
                    request.add(pause.key());
                }
                request.add(NO_NAME).add(UNCONFIRMED);
                for (Part part : parts) {
                    request.add(part.name).add(part.argument);
                }
                if (pause != null) {
                    request.add(pause.argument());
                }
            }
            return request;
        }
    }
}
