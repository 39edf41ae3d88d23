package io.locker.nis.map;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.nis.rpc.YpConstants;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The content of {@code locks.byname}: a line for each lock that is held or awaited, read anew for each request. */
final class LockMap {
    static final String NAME = "locks.byname";

    private static final int PAGE = 100;
    private static final String CUT = "...";

    private final Locker locker;

    LockMap(Locker locker) {
        this.locker = locker;
    }

    Optional<String> get(String key) {
        DistributedLock lock;
        try {
            lock = locker.lock(key);
        } catch (IllegalArgumentException noLockName) {
            return Optional.empty();
        }
        LockInfo info = lock.inspect();
        return info.isFree() && info.waiters().isEmpty() ? Optional.empty() : Optional.of(line(info));
    }

    /** Visits the keys after the given one, in order and with their values, until the visitor returns false. */
    void scan(String after, BiPredicate<String, String> visitor) {
        String key = after;
        List<LockName> page;
        do {
            page = locker.names("", key, PAGE);
            for (LockName name : page) {
                key = name.value();
                Optional<String> value = get(key);
                if (value.isPresent() && !visitor.test(key, value.get())) {
                    return;
                }
            }
        } while (page.size() == PAGE);
    }

    /**
     * Returns one line that is safe to print on a terminal, truncated at a character boundary if it is too long for
     * NIS.
     */
    private static String line(LockInfo info) {
        String line = info.explain().replaceAll("\\p{Cc}", "?");
        CharBuffer remaining = CharBuffer.wrap(line);
        StandardCharsets.UTF_8
                .newEncoder()
                .encode(remaining, ByteBuffer.allocate(YpConstants.MAXRECORD - CUT.length()), true);
        return remaining.hasRemaining() ? line.substring(0, remaining.position()) + CUT : line;
    }
}
