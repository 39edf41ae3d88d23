package io.locker.redis.store;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digest by which Redis names scripts, and the only one that a script can compute. */
final class Sha1 {
    private Sha1() {}

    /** Returns the digest in lower-case hexadecimal digits, as {@code redis.sha1hex} does. */
    static String hex(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java platform lacks SHA-1, which Redis requires.", e);
        }
    }
}
