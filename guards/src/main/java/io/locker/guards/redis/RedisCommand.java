package io.locker.guards.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A single command or a script that runs in Redis together with the token check. Reads should be guarded too: a holder
 * that acts on what it reads must present its token with the read.
 */
public final class RedisCommand {
    private static final String ONE = "return redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))";

    /** How many values Lua in Redis can unpack for one call. */
    private static final int MOST_ARGUMENTS = 7_998;

    /** Each part has an even length, so that pairs stay together. */
    private static final String IN_PARTS = """
            local sum, last = 0, 0
            for at = 2, #ARGV, 4000 do
              last = redis.call(ARGV[1], KEYS[1], unpack(ARGV, at, math.min(at + 3999, #ARGV)))
              sum = sum + last
            end
            """;

    private final String text;
    private final String sha;
    private final List<String> keys;
    private final List<String> arguments;

    private RedisCommand(String body, List<String> keys, List<String> arguments) {
        this.text = ScriptTexts.guarding(body);
        this.sha = RedisScript.digest(text);
        this.keys = List.copyOf(keys);
        this.arguments = List.copyOf(arguments);
    }

    /**
     * Creates a command with one key.
     *
     * <p>{@code HSET}, {@code HDEL}, {@code SADD}, {@code SREM}, {@code ZREM}, {@code LPUSH}, {@code RPUSH} and
     * {@code ZADD} without options take any number of arguments: they run in parts, with no other command in between.
     *
     * @param name the command, such as {@code SET} or {@code HSET}
     * @param key its key
     * @param arguments the arguments after the key
     * @return the command
     * @throws IllegalArgumentException if any other command has more than 7,998 arguments
     */
    public static RedisCommand of(String name, String key, String... arguments) {
        List<String> all = new ArrayList<>(List.of(name));
        all.addAll(List.of(arguments));
        return new RedisCommand(arguments.length <= MOST_ARGUMENTS ? ONE : inParts(name, arguments), List.of(key), all);
    }

    private static String inParts(String name, String[] arguments) {
        String command = name.toUpperCase(Locale.ROOT);
        boolean hasOptions = command.equals("ZADD") && arguments[0].matches("(?i)NX|XX|GT|LT|CH|INCR");
        if (command.matches("HSET|HDEL|SADD|SREM|ZADD|ZREM") && !hasOptions) {
            return IN_PARTS + "return sum";
        }
        if (command.matches("LPUSH|RPUSH")) {
            return IN_PARTS + "return last";
        }
        throw new IllegalArgumentException(
                "The command has too many arguments for Lua in Redis; loop over them in RedisCommand.script."
                        + " command=" + name + " arguments=" + arguments.length + " most=" + MOST_ARGUMENTS);
    }

    /**
     * Creates a command from a script. The script sees its own keys and arguments as {@code KEYS} and {@code ARGV},
     * starting at 1, and may return any value. This method computes a digest, so keep the result and reuse it through
     * {@link #with}.
     *
     * @param body the Lua source, as it would be passed to {@code EVAL}; must be part of the program, never built from
     *     input
     * @return the command, without keys and arguments
     */
    public static RedisCommand script(String body) {
        return new RedisCommand(body, List.of(), List.of());
    }

    /**
     * Returns a copy of this command with the given keys and arguments.
     *
     * @param keys the keys; in a cluster, all must be in the slot of the resource
     * @param arguments the arguments
     * @return a command with the same body
     */
    public RedisCommand with(List<String> keys, List<String> arguments) {
        return new RedisCommand(this, keys, arguments);
    }

    private RedisCommand(RedisCommand other, List<String> keys, List<String> arguments) {
        this.text = other.text;
        this.sha = other.sha;
        this.keys = List.copyOf(keys);
        this.arguments = List.copyOf(arguments);
    }

    /** The script with the check before the command. */
    RedisScript after(List<String> guardKeys, List<String> guardArguments) {
        List<String> allKeys = new ArrayList<>(guardKeys);
        allKeys.addAll(keys);
        List<String> allArguments = new ArrayList<>(guardArguments);
        allArguments.addAll(arguments);
        return new RedisScript(text, sha, allKeys, allArguments);
    }
}
