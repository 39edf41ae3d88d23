package io.locker.redis.address;

import io.locker.api.LockName;
import io.locker.redis.resp.Utf8;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of one store. All have its prefix in braces, so that a cluster keeps them in one slot, where one script may
 * use them together.
 *
 * <pre>{@code
 * {locker}:revision      the counter from which tokens come; it stays
 * {locker}:server        the server's identity, the leases in use, and the last pause; it stays
 * {locker}:names         the names of all locks, in order
 * {locker}:l:NAME        a lock: a hash of r (revision), w (time of writing), d (document), and the inbox
 * {locker}:s:SESSION     a session, which expires with its lease: its holder, and the key that signs its wake-ups
 * {locker}:w:SESSION     the channel of a session
 * }</pre>
 */
public final class RedisKeys {
    private final String tag;
    private final byte[] revision;
    private final byte[] names;
    private final byte[] server;
    private final byte[] hashes;

    public RedisKeys(String keyPrefix, String prefix) {
        tag = keyPrefix + "{" + prefix + "}:";
        revision = Utf8.bytes(tag + "revision");
        names = Utf8.bytes(tag + "names");
        server = Utf8.bytes(tag + "server");
        hashes = Utf8.bytes(tag + "l:");
    }

    /** Returns the key of the revision counter, which is permanent. */
    public byte[] revision() {
        return revision;
    }

    /** Returns the key of the server's identity, its leases and its pause, which is permanent. */
    public byte[] server() {
        return server;
    }

    /** Returns the key of the index of all locks that have a document or requests. */
    public byte[] names() {
        return names;
    }

    /** Returns the leading keys of a script call for one lock. */
    public List<byte[]> of(LockName name) {
        return List.of(hash(Utf8.bytes(name.value())), revision, names);
    }

    /** The key of a lock, from the bytes of its name. */
    public byte[] hash(byte[] name) {
        byte[] key = Arrays.copyOf(hashes, hashes.length + name.length);
        System.arraycopy(name, 0, key, hashes.length, name.length);
        return key;
    }

    /** Returns the leading keys of a script call that concerns no particular lock. */
    public List<byte[]> ofNoLock() {
        return List.of(revision, revision, names);
    }

    public byte[] session(String id) {
        return Utf8.bytes(tag + "s:" + id);
    }

    /** The channel of a session. */
    public String channel(String id) {
        return channels() + id;
    }

    /** Returns the common prefix of all sessions' channels. */
    public String channels() {
        return tag + "w:";
    }
}
