package io.locker.redis.store;

import io.locker.redis.address.RedisKeys;
import io.locker.redis.connection.BrokenConnectionException;
import io.locker.redis.connection.RedisConnection;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.Utf8;
import io.locker.redis.topology.FoundPrimary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The client's part in the pause after a promotion or a restart, when the server may lack grants whose holders still
 * work. The scripts decide by these rules, and refuse new grants meanwhile:
 *
 * <ol>
 *   <li>The server has changed if the store's record names another process, or the same one before a promotion. It has
 *       also changed if a client knew another process, and the record shows no change. A new client that finds no
 *       record sees a new server, and opens no session until that has been up for 3 s: a holder that it has forgotten
 *       needs the time to reconnect. A cluster that moves the slot causes no pause, if the user may list its nodes.
 *   <li>The pause counts from the start of a restarted server. Redis does not tell when it was promoted, so then it
 *       counts from the first script call. So it does if a client heard from the former server after the start.
 *   <li>It lasts for the longest lease in the record, or that the client knows. Only a client that knew a longer lease
 *       on the former server raises that length later.
 *   <li>A client's limit shortens the pause only for the grants that this client writes.
 * </ol>
 *
 * <p>Each call carries what this client knows, so a change costs no request, and is noticed behind a proxy too. If a
 * service forbids INFO in scripts, the client passes its reply on: for each new connection, and with each heartbeat.
 *
 * <p>The store's records carry the end of the pause. Until then, the lock state machine queues every claim and grants
 * none, and the scripts refuse a write with a new grant. All other operations work as usual.
 *
 * @see <a href="https://research.google/pubs/pub27897/">Burrows, The Chubby lock service, OSDI 2006</a>
 */
final class RedisGrantPause {
    private static final String UNKNOWN = "-";
    private static final String HIDDEN = "?";

    private final RedisKeys keys;
    private final String limit;
    private final Runnable onChange;
    private final AtomicReference<Known> known;
    private final AtomicLong lastPause = new AtomicLong();
    private volatile boolean hiddenFromScripts;
    private volatile @Nullable RedisConnection identified;

    /** The answer of a script for locks, and the end of the pause in the server's microseconds, or 0. */
    record Answer(RedisReply reply, long pausedUntil) {}

    /** How a script call changes the number of sessions that use a lease. */
    enum Use {
        OPENED("1"),
        RENEWED("0"),
        CLOSED("-1");

        private final String change;

        Use(String change) {
            this.change = change;
        }
    }

    /** The server's run ID, the longest lease there in milliseconds, and the server's time of that news. */
    private final class Known {
        private final String run;
        private final long lease;
        private final long at;
        private final byte[] argument;

        Known(String run, long lease, long at) {
            this.run = run;
            this.lease = lease;
            this.at = at;
            argument = Utf8.bytes(String.join(" ", limit, Long.toString(lease), run, Long.toString(at)));
        }
    }

    /**
     * Creates the state of a client that knows no server yet.
     *
     * @param limit the longest pause that the client accepts; null for any
     * @param onChange makes the client look for the holds and the releases that the server has forgotten
     */
    RedisGrantPause(RedisKeys keys, @Nullable Duration limit, Runnable onChange) {
        this.keys = keys;
        this.limit = limit == null ? UNKNOWN : Long.toString(limit.toMillis());
        this.onChange = onChange;
        known = new AtomicReference<>(new Known(UNKNOWN, 0, 0));
    }

    /** Returns the last key of a script for locks. */
    byte[] key() {
        return keys.server();
    }

    /** Returns the last argument of each script that observes the server. */
    byte[] argument() {
        return Objects.requireNonNull(known.get()).argument;
    }

    /** Runs a script for locks. */
    Answer run(RedisLuaScript script, FoundPrimary found, List<byte[]> lockKeys, List<byte[]> arguments, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        identifyIfNew(found, deadline);
        return read(script.run(found.wire(), with(lockKeys, key()), with(arguments, argument()), deadline));
    }

    private static List<byte[]> with(List<byte[]> first, byte[] last) {
        List<byte[]> all = new ArrayList<>(first.size() + 1);
        all.addAll(first);
        all.add(last);
        return all;
    }

    /** Must precede each script for locks. Sends nothing unless the scripts cannot identify the server themselves. */
    void identifyIfNew(FoundPrimary found, long deadline) throws BrokenConnectionException, RedisErrorReplyException {
        if (needsInfo(found) && !found.wire().equals(identified)) {
            useLease(found, 0, Use.RENEWED, deadline);
        }
    }

    /** Takes the whole reply of a script for locks. */
    Answer read(RedisReply reply) {
        learnServer(reply);
        return new Answer(reply.at(2), reply.at(0).number());
    }

    /** Takes what a heartbeat tells about the server, and returns whether that saves a call of {@link #useLease}. */
    boolean readHeartbeat(FoundPrimary found, RedisReply reply) {
        if (reply.list().size() < 2) {
            return false;
        }
        learnLeases(reply.at(1));
        return !needsInfo(found);
    }

    /** Compares the server with its record, and records the use of a lease in milliseconds. */
    void useLease(FoundPrimary found, long lease, Use use, long deadline)
            throws BrokenConnectionException, RedisErrorReplyException {
        boolean passesInfo = needsInfo(found);
        List<byte[]> arguments = new ArrayList<>(List.of(Utf8.bytes(Long.toString(lease)), Utf8.bytes(use.change)));
        if (passesInfo) {
            // Behind a proxy, the connection may have outlived the server that it found.
            arguments.add(Utf8.bytes(new RedisReply(found.wire().ask(new RedisRequest("INFO"), deadline)).text()));
        }
        arguments.add(argument());
        learnLeases(RedisLuaScript.LEASE.run(found.wire(), List.of(key()), arguments, deadline));
        if (passesInfo) {
            identified = found.wire();
        } else if (needsInfo(found)) {
            useLease(found, use == Use.CLOSED ? 0 : lease, Use.RENEWED, deadline);
        }
    }

    private boolean needsInfo(FoundPrimary found) {
        return hiddenFromScripts && found.server().tellsIdentity();
    }

    /** The leases of a server that was not identified may be those of a successor, which has forgotten the others. */
    private void learnLeases(RedisReply reply) {
        if (learnServer(reply)) {
            known.set(new Known(
                    reply.at(1).text(), reply.at(2).number(), reply.at(3).number()));
        }
    }

    /** Returns whether the reply identifies the server. */
    private boolean learnServer(RedisReply reply) {
        long pausedUntil = reply.at(0).number();
        boolean changed = pausedUntil != 0 && lastPause.getAndSet(pausedUntil) != pausedUntil;
        String run = reply.at(1).text();
        Known before = Objects.requireNonNull(known.get());
        if (run.equals(HIDDEN)) {
            hiddenFromScripts = true;
        } else if (!run.equals(before.run) && known.compareAndSet(before, new Known(run, before.lease, before.at))) {
            changed |= !before.run.equals(UNKNOWN);
        }
        if (changed) {
            onChange.run();
        }
        return !run.equals(HIDDEN);
    }
}
