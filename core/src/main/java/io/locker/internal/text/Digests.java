package io.locker.internal.text;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digests that every Java runtime must provide. Their text is in lower-case hexadecimal digits. */
public final class Digests {
    private Digests() {}

    public static MessageDigest newSha256() {
        return named("SHA-256");
    }

    public static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(newSha256().digest(bytes));
    }

    /** Returns the digest by which Redis names scripts, and the only one that a script can compute. */
    public static String sha1(byte[] bytes) {
        return HexFormat.of().formatHex(named("SHA-1").digest(bytes));
    }

    private static MessageDigest named(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime lacks a digest. algorithm=" + algorithm, e);
        }
    }
}
