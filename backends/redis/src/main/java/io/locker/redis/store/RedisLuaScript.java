package io.locker.redis.store;

import io.locker.internal.text.Digests;
import io.locker.internal.text.ResourceText;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A script that the server runs atomically. It is called by its digest, and sent in full if the server has not cached
 * it.
 */
final class RedisLuaScript {
    /** The scripts share most of their parts, which are read once, while this class is initialized. */
    private static final Map<String, String> PARTS = new HashMap<>();

    static final RedisLuaScript READ = observing("delta.lua", "read.lua");
    static final RedisLuaScript READ_ALL = observing("read-all.lua");
    static final RedisLuaScript POST = observing("delta.lua", "post.lua");
    static final RedisLuaScript SWAP = observing("delta.lua", "signed.lua", "swap.lua");
    static final RedisLuaScript TAKE = observing("take.lua");
    static final RedisLuaScript RELEASE = plain("clock.lua", "common.lua", "release.lua");
    static final RedisLuaScript BURY = plain("clock.lua", "common.lua", "bury.lua");
    static final RedisLuaScript OPEN = plain("open.lua");
    static final RedisLuaScript BEAT = plain("clock.lua", "pause.lua", "leases.lua", "beat.lua");
    static final RedisLuaScript LEASE = plain("clock.lua", "pause.lua", "leases.lua", "lease.lua");

    private final byte[] text;
    private final byte[] digest;

    private RedisLuaScript(String body) {
        text = Utf8.bytes(join("primary.lua") + body);
        digest = Utf8.bytes(Digests.sha1(text));
    }

    private static RedisLuaScript plain(String... parts) {
        return new RedisLuaScript(join(parts));
    }

    /** Creates a script for locks, which must be called through {@link RedisGrantPause}. */
    private static RedisLuaScript observing(String... parts) {
        return new RedisLuaScript(join("clock.lua", "pause.lua", "grants.lua", "common.lua")
                + "return {pausedUntil, serverRun, (function()\n" + join(parts) + "end)()}");
    }

    private static String join(String... parts) {
        StringBuilder whole = new StringBuilder();
        for (String part : parts) {
            whole.append(PARTS.computeIfAbsent(part, RedisLuaScript::resource)).append('\n');
        }
        return whole.toString();
    }

    RedisReply run(RedisConnection wire, List<byte[]> keys, List<byte[]> arguments, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        try {
            return new RedisReply(wire.ask(call("EVALSHA", digest, keys, arguments), deadline));
        } catch (RedisErrorReplyException refusal) {
            if (!refusal.is("NOSCRIPT")) {
                throw refusal;
            }
            return new RedisReply(wire.ask(call("EVAL", text, keys, arguments), deadline));
        }
    }

    /** Starts an EVALSHA request, to which the caller adds the number of keys next. */
    RedisRequest beginCall() {
        return new RedisRequest("EVALSHA").add(digest);
    }

    private static RedisRequest call(String command, byte[] what, List<byte[]> keys, List<byte[]> arguments) {
        RedisRequest call = new RedisRequest(command).add(what).add(keys.size());
        keys.forEach(call::add);
        arguments.forEach(call::add);
        return call;
    }

    private static String resource(String name) {
        return ResourceText.read(name, RedisLuaScript.class.getResourceAsStream("/io/locker/redis/" + name));
    }
}
