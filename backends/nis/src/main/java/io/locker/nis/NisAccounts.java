package io.locker.nis;

import io.locker.api.LockName;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The accounts in which {@code nis:} keeps its locks and sessions. A NIS client cannot create an account, so an
 * administrator adds a fixed set once, and names are hashed to it.
 *
 * <p>Sessions have separate accounts, so locks cannot crowd out heartbeats.
 */
public final class NisAccounts {
    /** The account that names the format and the secret. Its content never changes. */
    static final String HEADER = "locker-header";

    /** The text of the header before the fingerprint of the secret. */
    static final String HEADER_PREFIX = "Locker format 1 secret ";

    private static final int FOR_LOCKS = 128;
    private static final int FOR_SESSIONS = 16;
    private static final int GREATEST_ID = 999_999_999;

    private NisAccounts() {}

    /**
     * Returns the lines for the passwd file of the NIS master. Reads only the secret.
     *
     * @param secretFile the file with the secret that all clients share
     * @param id the user id and group id of all these accounts; must be otherwise unused
     * @param now the time from which tokens count, so that re-created accounts yield greater tokens
     * @throws IllegalArgumentException if the secret cannot be read or is too short, or the id is out of range
     */
    public static List<String> passwdLines(Path secretFile, int id, Instant now) {
        if (id < 1 || id > GREATEST_ID) {
            throw new IllegalArgumentException("The user id must be between 1 and " + GREATEST_ID + ". id=" + id);
        }
        return passwdLines(AccountPasswordDeriver.read(secretFile), id, now);
    }

    static List<String> passwdLines(AccountPasswordDeriver secret, int id, Instant now) {
        String empty = new GecosBucket(ChronoUnit.MICROS.between(Instant.EPOCH, now), Map.of()).encode();
        List<PasswdEntry> entries = new ArrayList<>(List.of(new PasswdEntry(HEADER, id, id, header(secret))));
        Stream.concat(forLocks(), IntStream.range(0, FOR_SESSIONS).mapToObj(NisAccounts::sessionAccount))
                .forEach(account -> entries.add(new PasswdEntry(account, id, id, empty)));
        return entries.stream()
                .map(entry -> entry.line(secret.passwordHash(entry)))
                .toList();
    }

    static String header(AccountPasswordDeriver secret) {
        return HEADER_PREFIX + secret.fingerprint();
    }

    static Stream<String> forLocks() {
        return IntStream.range(0, FOR_LOCKS).mapToObj(NisAccounts::lockAccount);
    }

    static String ofLock(LockName name) {
        return lockAccount(hash(name.value()) % FOR_LOCKS);
    }

    static String ofSession(String id) {
        return sessionAccount(hash(id) % FOR_SESSIONS);
    }

    private static String lockAccount(long number) {
        return "locker-l" + number;
    }

    private static String sessionAccount(long number) {
        return "locker-s" + number;
    }

    private static long hash(String key) {
        CRC32 crc = new CRC32();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }
}
