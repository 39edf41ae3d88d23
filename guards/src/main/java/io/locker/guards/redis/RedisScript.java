package io.locker.guards.redis;

import io.locker.internal.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A script for a Redis client to run. Use {@code EVAL} with the text, keys and arguments; or use {@code EVALSHA} with
 * the digest, and fall back to {@code EVAL} if the response is {@code NOSCRIPT}.
 *
 * @param text the script
 * @param sha the SHA-1 digest of the text in hexadecimal digits
 * @param keys the keys, which are all in one slot if the command's keys are
 * @param arguments the arguments
 */
public record RedisScript(String text, String sha, List<String> keys, List<String> arguments) {

    /**
     * Creates a script with copies of the given lists.
     *
     * @param text the script
     * @param sha the SHA-1 digest of the text in hexadecimal digits
     * @param keys the keys, which are all in one slot if the command's keys are
     * @param arguments the arguments
     */
    public RedisScript {
        keys = List.copyOf(keys);
        arguments = List.copyOf(arguments);
    }

    static String digest(String text) {
        return Digests.sha1(text.getBytes(StandardCharsets.UTF_8));
    }
}
