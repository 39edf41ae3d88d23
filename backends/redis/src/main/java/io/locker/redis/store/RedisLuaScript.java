package io.locker.redis.store;

import io.locker.internal.text.ResourceText;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import java.util.List;

/**
 * A script that the server runs atomically. It is called by its digest, and sent in full if the server has not cached
 * it.
 */
final class RedisLuaScript {
    static final RedisLuaScript READ = new RedisLuaScript("common.lua", "delta.lua", "read.lua");
    static final RedisLuaScript READ_ALL = new RedisLuaScript("common.lua", "read-all.lua");
    static final RedisLuaScript POST = new RedisLuaScript("common.lua", "delta.lua", "post.lua");
    static final RedisLuaScript SWAP = new RedisLuaScript("common.lua", "delta.lua", "signed.lua", "swap.lua");
    static final RedisLuaScript TAKE = new RedisLuaScript("common.lua", "take.lua");
    static final RedisLuaScript RELEASE = new RedisLuaScript("common.lua", "release.lua");
    static final RedisLuaScript BURY = new RedisLuaScript("common.lua", "bury.lua");
    static final RedisLuaScript OPEN = new RedisLuaScript("open.lua");
    static final RedisLuaScript BEAT = new RedisLuaScript("beat.lua");

    private final byte[] text;
    private final byte[] digest;

    private RedisLuaScript(String... parts) {
        StringBuilder whole = new StringBuilder(resource("primary.lua"));
        for (String part : parts) {
            whole.append('\n').append(resource(part));
        }
        text = Utf8.bytes(whole.toString());
        digest = Utf8.bytes(Sha1.hex(text));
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
