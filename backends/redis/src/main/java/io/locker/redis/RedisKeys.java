package io.locker.redis;

import io.locker.api.LockName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of one store. All have its prefix in braces, so that a cluster keeps them in one slot, where one script may
 * use them together.
 */
final class RedisKeys {
    private final String tag;
    private final byte[] revision;
    private final byte[] names;
    private final byte[] hashes;

    RedisKeys(String keyPrefix, String prefix) {
        tag = keyPrefix + "{" + prefix + "}:";
        revision = bytes(tag + "revision");
        names = bytes(tag + "names");
        hashes = bytes(tag + "l:");
    }

    /** Returns the key of the revision counter, which is the only permanent key. */
    byte[] revision() {
        return revision;
    }

    /** Returns the key of the index of all locks that have a document or requests. */
    byte[] names() {
        return names;
    }

    /** Returns the leading keys of a script call for one lock. */
    List<byte[]> of(LockName name) {
        return List.of(hash(bytes(name.value())), revision, names);
    }

    /** The key of a lock, from the bytes of its name. */
    byte[] hash(byte[] name) {
        byte[] key = Arrays.copyOf(hashes, hashes.length + name.length);
        System.arraycopy(name, 0, key, hashes.length, name.length);
        return key;
    }

    /** Returns the leading keys of a script call that concerns no particular lock. */
    List<byte[]> ofNoLock() {
        return List.of(revision, revision, names);
    }

    byte[] session(String id) {
        return bytes(tag + "s:" + id);
    }

    /** The channel of a session. */
    String channel(String id) {
        return channels() + id;
    }

    /** Returns the common prefix of all sessions' channels. */
    String channels() {
        return tag + "w:";
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
