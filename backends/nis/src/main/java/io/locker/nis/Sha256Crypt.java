package io.locker.nis;

import io.locker.internal.text.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The password hash {@code $5$} of crypt(3), with the fewest rounds allowed: our passwords are random and long.
 *
 * <p>This is our own code, because the JVM would not resolve Commons Codec for a program on the module path.
 */
final class Sha256Crypt {
    private static final int ROUNDS = 1000;
    private static final String ALPHABET = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    /** The order in which the format takes the bytes of the digest, lowest bits first. */
    private static final int[] BYTE_ORDER = {
        20, 10, 0, 11, 1, 21, 2, 22, 12, 23, 13, 3, 14, 4, 24, 5, 25, 15, 26, 16, 6, 17, 7, 27, 8, 28, 18, 29, 19, 9,
        30, 31
    };

    private Sha256Crypt() {}

    /** Hashes a password with a salt of at most 16 letters and digits. */
    static String hash(String password, String salt) {
        MessageDigest sha = Digests.newSha256();
        byte[] key = utf8(password);
        byte[] alternate = sha.digest(utf8(password + salt + password));
        sha.update(utf8(password + salt));
        sha.update(cycled(alternate, key.length));
        for (int bits = key.length; bits > 0; bits >>= 1) {
            sha.update(bits % 2 == 1 ? alternate : key);
        }
        byte[] digest = sha.digest();
        byte[] keyRun = cycled(sha.digest(utf8(password.repeat(key.length))), key.length);
        byte[] saltRun = cycled(sha.digest(utf8(salt.repeat(16 + Byte.toUnsignedInt(digest[0])))), salt.length());
        for (int round = 0; round < ROUNDS; round++) {
            sha.update(round % 2 == 1 ? keyRun : digest);
            if (round % 3 != 0) {
                sha.update(saltRun);
            }
            if (round % 7 != 0) {
                sha.update(keyRun);
            }
            digest = sha.digest(round % 2 == 1 ? digest : keyRun);
        }
        return "$5$rounds=" + ROUNDS + "$" + salt + "$" + encode(digest);
    }

    private static String encode(byte[] digest) {
        StringBuilder text = new StringBuilder();
        int pending = 0;
        int bits = 0;
        for (int index : BYTE_ORDER) {
            pending |= Byte.toUnsignedInt(digest[index]) << bits;
            for (bits += Byte.SIZE; bits >= 6; bits -= 6) {
                text.append(ALPHABET.charAt(pending & 63));
                pending >>= 6;
            }
        }
        return text.append(ALPHABET.charAt(pending)).toString();
    }

    private static byte[] cycled(byte[] bytes, int length) {
        byte[] run = new byte[length];
        for (int i = 0; i < length; i++) {
            run[i] = bytes[i % bytes.length];
        }
        return run;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
