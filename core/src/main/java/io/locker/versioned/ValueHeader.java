package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.VersionedStore.Item;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The first line of every value in format 1: {@code locker 1 NONCE FIRST SECOND}. The nonce makes each value unique, so
 * that a version that is a digest of the value never returns. Both numbers are not negative, and their meaning depends
 * on the kind of key.
 *
 * <table>
 * <caption>The keys and their numbers; times are microseconds since 1970</caption>
 * <tr><th>Key <th>FIRST <th>SECOND
 * <tr><td>a lock: {@code l}, then the UTF-8 of its name in lower-case base32hex, without padding <td>the revision of
 *     the lock's last state; 0 if it has had none <td>the time when that state was written, or when the lock became
 *     free
 * <tr><td>a session: {@code s}, then its id <td>the lease in milliseconds; 0 once the session has ended <td>the latest
 *     time at which the lease ends; 0 without a clock
 * <tr><td>a knock: {@code sknock}, then the CRC-32 of the lock's key in hexadecimal <td>the knock's lifetime in
 *     milliseconds <td>the latest time at which the knock ends; 0 without a clock
 * <tr><td>the revision floor: {@code f} <td>a number that is at least the revision of every deleted lock <td>0
 * </table>
 *
 * <p>If a client cannot read a value, it reports an error, and never changes or deletes that value.
 */
record ValueHeader(long first, long second) {
    private static final String FORMAT = "locker 1 ";
    private static final int RADIX = 36;
    private static final String PROCESS = Long.toUnsignedString(new SecureRandom().nextLong(), RADIX);
    private static final AtomicLong COUNTER = new AtomicLong();

    /** Returns at most 27 digits and lower-case letters that no client has used before. */
    static String nonce() {
        return "0".repeat(13 - PROCESS.length()) + PROCESS + Long.toString(COUNTER.incrementAndGet(), RADIX);
    }

    /** Returns the line, with a new nonce and without a line break. */
    String encode() {
        return FORMAT + nonce() + " " + first + " " + second;
    }

    static ValueHeader decode(Item item) {
        String value = item.value();
        int end = value.indexOf('\n');
        String[] words = (end < 0 ? value : value.substring(0, end)).split(" ", -1);
        if (!value.startsWith(FORMAT) || words.length != 5) {
            throw unreadable(item);
        }
        return new ValueHeader(number(words[3], item), number(words[4], item));
    }

    /** Parses a number that is not negative, and small enough for a revision. */
    static long number(String word, Item item) {
        try {
            long number = Long.parseLong(word);
            if (number < 0 || number >= 1L << 53) {
                throw unreadable(item);
            }
            return number;
        } catch (NumberFormatException e) {
            throw unreadable(item);
        }
    }

    static BackendUnavailableException unreadable(Item item) {
        return BackendUnavailableException.lasting(
                "The store has a value that this version of Locker cannot read; another program or a later version"
                        + " wrote it. key=" + item.key()
                        + Keys.lockOf(item.key())
                                .map(name -> " name=" + name.value())
                                .orElse(""),
                null);
    }
}
