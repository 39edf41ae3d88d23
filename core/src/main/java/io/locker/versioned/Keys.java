package io.locker.versioned;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.LockName;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The keys of format 1. A lock's name is encoded in base32hex (RFC 4648) in lower case and without padding, which
 * preserves the order of names under any usual collation.
 */
final class Keys {
    static final String FLOOR = "f";
    static final String LOCKS = "l";
    static final String SESSIONS = "s";

    /** Knocks look like sessions, so that the sweeps of every version remove abandoned ones. */
    static final String KNOCKS = SESSIONS + "knock";

    private static final int BITS = 5;
    private static final int RADIX = 1 << BITS;

    private Keys() {}

    static String ofSession(String session) {
        return SESSIONS.concat(session);
    }

    /** Returns the key of a lock's {@link Knock}. Two locks that share one only delay each other. */
    static String ofKnock(String lockKey) {
        CRC32 checksum = new CRC32();
        checksum.update(lockKey.getBytes(UTF_8));
        return KNOCKS.concat(Long.toHexString(checksum.getValue()));
    }

    static boolean isSession(String key) {
        return key.startsWith(SESSIONS) && !(key.startsWith(KNOCKS) && key.length() <= KNOCKS.length() + Long.BYTES);
    }

    /** Returns a text just before a key, after which a page includes that key. */
    static String before(String key) {
        String stem = key.substring(0, key.length() - 1);
        int last = Character.digit(key.charAt(stem.length()), Character.MAX_RADIX);
        return last <= 0 ? stem : stem + Character.forDigit(last - 1, Character.MAX_RADIX);
    }

    static String ofLock(String name) {
        byte[] bytes = name.getBytes(UTF_8);
        StringBuilder key = new StringBuilder(LOCKS);
        for (int bit = 0; bit < bytes.length * Byte.SIZE; bit += BITS) {
            int at = bit / Byte.SIZE;
            int pair = (bytes[at] & 0xff) << Byte.SIZE | (at + 1 < bytes.length ? bytes[at + 1] & 0xff : 0);
            key.append(Character.forDigit((pair >> (Short.SIZE - BITS - bit % Byte.SIZE)) % RADIX, RADIX));
        }
        return key.toString();
    }

    /** Returns the longest prefix that the keys of all names with the given prefix share. */
    static String ofLockPrefix(String prefix) {
        return ofLock(prefix).substring(0, LOCKS.length() + prefix.getBytes(UTF_8).length * Byte.SIZE / BITS);
    }

    /** Returns the lock that has a key; empty if it is not the key of a lock. */
    static Optional<LockName> lockOf(String key) {
        if (!key.startsWith(LOCKS)) {
            return Optional.empty();
        }
        byte[] bytes = new byte[(key.length() - LOCKS.length()) * BITS / Byte.SIZE];
        for (int bit = 0; bit < bytes.length * Byte.SIZE; bit++) {
            int digit = Character.digit(key.charAt(LOCKS.length() + bit / BITS), RADIX);
            int value = (digit >> (BITS - 1 - bit % BITS)) & 1;
            bytes[bit / Byte.SIZE] = (byte) (bytes[bit / Byte.SIZE] << 1 | value);
        }
        String name = new String(bytes, UTF_8);
        try {
            return ofLock(name).equals(key) ? Optional.of(new LockName(name)) : Optional.empty();
        } catch (IllegalArgumentException notAName) {
            return Optional.empty();
        }
    }
}
