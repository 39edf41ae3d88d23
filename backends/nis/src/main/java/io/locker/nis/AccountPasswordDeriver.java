package io.locker.nis;

import io.locker.internal.text.UserFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret of all clients, from which they derive the passwords of the accounts. A password depends on what the
 * account holds, so yppasswdd's check of the old password compares the content: that makes its update a
 * compare-and-set.
 */
final class AccountPasswordDeriver {
    private static final String HMAC = "HmacSHA256";
    private static final int SHORTEST = 32;
    private static final int LONGEST = 4096;
    private static final int PASSWORD_BYTES = 16;

    private final SecretKeySpec key;

    private AccountPasswordDeriver(String secret) {
        key = new SecretKeySpec(secret.getBytes(StandardCharsets.ISO_8859_1), HMAC);
    }

    /** Reads the secret, without white space at its ends; throws IllegalArgumentException if the file has none. */
    static AccountPasswordDeriver read(Path file) {
        return readings(file).getFirst();
    }

    /**
     * Returns the secret in a file. If the file has a byte order mark, its undecoded bytes follow, because stored
     * accounts may derive from those. A secret without a mark need not be text.
     */
    static List<AccountPasswordDeriver> readings(Path file) {
        List<byte[]> forms = new ArrayList<>();
        try {
            byte[] bytes = UserFile.bytes(file);
            if (UserFile.hasByteOrderMark(bytes)) {
                forms.add(new String(bytes, StandardCharsets.UTF_8).substring(1).getBytes(StandardCharsets.UTF_8));
            }
            forms.add(bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "The secret cannot be read. file=" + file + " detail=" + e.getMessage(), e);
        }
        List<AccountPasswordDeriver> secrets = forms.stream()
                .filter(form -> form.length <= LONGEST)
                .map(form -> new String(form, StandardCharsets.ISO_8859_1).strip())
                .filter(secret -> secret.length() >= SHORTEST)
                .map(AccountPasswordDeriver::new)
                .toList();
        if (secrets.isEmpty()) {
            throw new IllegalArgumentException("The secret must have " + SHORTEST + " to " + LONGEST
                    + " characters; openssl rand -base64 48 generates one. file=" + file);
        }
        return secrets;
    }

    /** Returns the password that an account has while it has this GECOS field. */
    String password(PasswdEntry entry) {
        return mac("password:" + entry.name() + ":" + entry.gecos());
    }

    /** The hash of that password. No password is used twice, so a single salt suffices. */
    String passwordHash(PasswdEntry entry) {
        return Sha256Crypt.hash(password(entry), "locker");
    }

    /** Returns a fingerprint that identifies the secret, and is safe to publish. */
    String fingerprint() {
        return mac("fingerprint");
    }

    private String mac(String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)), 0, PASSWORD_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks " + HMAC + ".", e);
        }
    }
}
