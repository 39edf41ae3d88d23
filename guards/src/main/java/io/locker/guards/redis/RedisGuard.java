package io.locker.guards.redis;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A guard in Redis or Valkey that compares the token and runs a command in one script, so that no other command can
 * intervene.
 *
 * <p>It works with any client that can run a script, and depends on none:
 *
 * <pre>{@code
 * RedisGuard guard = new RedisGuard(script -> jedis.eval(script.text(), script.keys(), script.arguments()));
 * guard.run("order:42", hold, RedisCommand.of("HSET", "order:42", "state", "shipped"));
 * }</pre>
 *
 * <p>With Lettuce, run the script with {@code ScriptOutputType.MULTI}. {@code RedisCommand.script} runs a script of
 * your own in place of a command.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><b>No older token after a newer one.</b> The command runs only if no greater token was seen for the resource.
 *       Tokens are compared as decimal digits, because numbers in Lua are exact only below 2<sup>53</sup>.
 *   <li><b>As durable as what it guards.</b> One script stores the token and makes the change, so the two are
 *       replicated together, and a failover keeps or loses both. If the change of a later holder is lost, an earlier
 *       holder may be accepted, and sees the data from before that change.
 *   <li><b>Bounded.</b> A resource is a field of a hash and of a sorted set. Resources that have not been used recently
 *       are forgotten two at a time, with every command in the same slot. The greatest token forgotten is the floor of
 *       the slot: an unknown resource rejects tokens below it, so an older token is still never accepted. At most two
 *       keys remain for each of the 16,384 slots.
 * </ul>
 *
 * <p>This requires that all writers of the resource use a guard with the same prefix, that a resource is always guarded
 * by the same lock, and that all locks come from one store. Redis must not evict keys ({@code maxmemory-policy
 * noeviction}).
 *
 * <p>In a cluster the guard's keys are in the slot of the resource's <i>name</i>, and those of the command must be in
 * the same slot: name the resource like the key, or put the same text in braces into both ({@code {42}}).
 *
 * <h2>Threads and failures</h2>
 *
 * <p>Instances are immutable, and thread-safe if the client is. The client's exceptions are propagated. If no response
 * arrived, the command may have run; the guard accepts a retry under the same hold. Like any Redis script, a command
 * that fails halfway keeps the changes that it has already made.
 *
 * <p>The client must not send a script again by itself, as Lettuce does after a lost connection unless
 * {@code autoReconnect} is off. The command could then run twice, or be reported as refused although it ran.
 */
public final class RedisGuard {
    /** The default prefix of the guard's keys. */
    public static final String PREFIX = "locker:guard:";

    private static final Duration KEEP = Duration.ofDays(30);
    private static final RedisCommand NOTHING = RedisCommand.script("");
    private static final int BATCH = 100;

    private final Scripts client;
    private final String prefix;
    private final Duration keep;

    /** The part of a Redis client that the guard needs. */
    @FunctionalInterface
    public interface Scripts {

        /**
         * Runs a script.
         *
         * @param script text, keys and arguments
         * @return the response: a list of {@link Long}, {@link String} or {@code byte[]}, null, or lists of them
         */
        @Nullable
        Object run(RedisScript script);
    }

    /**
     * Creates a guard whose keys begin with {@value #PREFIX}, and which forgets resources after 30 days. No I/O.
     *
     * @param client the Redis client that runs the scripts
     */
    public RedisGuard(Scripts client) {
        this(client, PREFIX, KEEP);
    }

    /**
     * Creates a guard. No I/O.
     *
     * @param client the Redis client that runs the scripts
     * @param prefix the prefix of the guard's keys, for example one per lock store; must not contain braces
     * @param keep how long a resource is remembered after the last command, on the Redis server's clock; must be longer
     *     than any hold. A valid holder that is older is rejected needlessly when it accesses a resource for the first
     *     time
     * @throws IllegalArgumentException if the prefix contains braces, or {@code keep} is less than one second
     */
    public RedisGuard(Scripts client, String prefix, Duration keep) {
        if (prefix.contains("{") || prefix.contains("}")) {
            throw new IllegalArgumentException("A prefix must not contain braces. prefix=" + prefix);
        }
        if (keep.toSeconds() < 1) {
            throw new IllegalArgumentException("keep must be at least one second. keep=" + keep);
        }
        this.client = client;
        this.prefix = prefix;
        this.keep = keep;
    }

    /**
     * Runs a command if no later holder has accessed the resource.
     *
     * @param resource the name of the resource to read or change
     * @param hold the hold of the lock, which must not be shared. The guard checks only its token, not its validity
     * @param command the command to run
     * @return the result of the command, as the client returns it; null if the result is nil
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     * @throws IllegalArgumentException if the resource name is invalid or the hold is shared; see
     *     {@link Offer#of(String, Hold)}
     */
    public @Nullable Object run(String resource, Hold hold, RedisCommand command) {
        return run(Offer.of(resource, hold), command);
    }

    /**
     * Does what {@link #run(String, Hold, RedisCommand)} does, for a resource that is named by a {@link LockName}.
     *
     * @param resource the name of the resource
     * @param hold the hold of the lock; must not be shared
     * @param command the command to run
     * @return the result of the command; null if it is nil
     */
    public @Nullable Object run(LockName resource, Hold hold, RedisCommand command) {
        return run(resource.value(), hold, command);
    }

    /**
     * Runs a command if no later holder has accessed the resource, using a token that was received from elsewhere.
     *
     * @param offer the resource and the token
     * @param command the command to run
     * @return the result of the command, as the client returns it; null if the result is nil
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     */
    public @Nullable Object run(Offer offer, RedisCommand command) {
        return accepted(offer, client.run(script(offer, command)));
    }

    /**
     * Records a token without running a command, so that no earlier holder can change the resource any more.
     *
     * @param resource the name of the resource to read or change
     * @param hold the hold of the lock; must not be shared
     * @throws StaleTokenException if a later holder has accessed the resource
     * @throws IllegalArgumentException if the resource name is invalid or the hold is shared; see
     *     {@link Offer#of(String, Hold)}
     */
    public void show(String resource, Hold hold) {
        run(Offer.of(resource, hold), NOTHING);
    }

    /**
     * Does what {@link #show(String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param resource the name of the resource
     * @param hold the hold of the lock; must not be shared
     */
    public void show(LockName resource, Hold hold) {
        show(resource.value(), hold);
    }

    /**
     * Returns the script that {@link #run} would run, for a pipeline or an asynchronous client. No I/O.
     *
     * @param offer the resource and the token
     * @param command the command to run
     * @return the script; pass its response to {@link #accepted}
     */
    public RedisScript script(Offer offer, RedisCommand command) {
        return command.after(
                keys(ClusterSlots.of(offer.resource())),
                List.of(offer.resource(), offer.token().toString(), Long.toString(keep.toSeconds())));
    }

    private List<String> keys(int slot) {
        String state = prefix + "{" + ClusterSlots.tag(slot) + "}:";
        return List.of(state + "tokens", state + "ages");
    }

    /**
     * Interprets the response to a {@link #script}.
     *
     * @param offer the offer for which the script was created
     * @param answer the response, as the client returns it
     * @return the result of the command; null if the result is nil
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     * @throws IllegalArgumentException if the value is not a response to such a script
     */
    public static @Nullable Object accepted(Offer offer, @Nullable Object answer) {
        if (!(answer instanceof List<?> parts) || parts.size() < 2 || !(parts.get(0) instanceof Long verdict)) {
            throw notOurs(answer);
        }
        if (verdict == 0) {
            throw new StaleTokenException(offer, FencingToken.parse(text(parts.get(1))));
        }
        return parts.size() == 2 ? null : parts.get(2);
    }

    private static String text(@Nullable Object part) {
        return part instanceof byte[] bytes ? new String(bytes, StandardCharsets.US_ASCII) : String.valueOf(part);
    }

    /**
     * Forgets all resources that have not been used for the time given to the constructor, including those in idle
     * slots. Runs one script for each of the 16,384 slots, which takes a few seconds. It is not needed for safety, nor
     * to bound memory while the guard is in use.
     *
     * @return the number of resources forgotten
     */
    public int cleanUp() {
        int forgotten = 0;
        for (int slot = 0; slot < ClusterSlots.COUNT; slot++) {
            forgotten += cleanUp(slot);
        }
        return forgotten;
    }

    private int cleanUp(int slot) {
        RedisScript script = new RedisScript(
                ScriptTexts.CLEAN_UP,
                ScriptTexts.CLEAN_UP_SHA,
                keys(slot),
                List.of(Long.toString(keep.toSeconds()), Integer.toString(BATCH)));
        int forgotten = 0;
        int found;
        do {
            found = count(client.run(script));
            forgotten += found;
        } while (found == BATCH);
        return forgotten;
    }

    private static int count(@Nullable Object answer) {
        if (answer instanceof List<?> parts && parts.size() == 1 && parts.get(0) instanceof Long count) {
            return count.intValue();
        }
        throw notOurs(answer);
    }

    private static IllegalArgumentException notOurs(@Nullable Object answer) {
        return new IllegalArgumentException("The value is not a response to a script of the guard. answer=" + answer);
    }
}
