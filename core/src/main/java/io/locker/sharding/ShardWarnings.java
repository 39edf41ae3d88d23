package io.locker.sharding;

import io.locker.internal.concurrent.Throttle;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Logs each kind of a member's failures at a bounded rate. */
final class ShardWarnings {
    private final Map<String, Throttle> throttles = new ConcurrentHashMap<>();
    private final TimeSource time;
    private final String memberFields;

    ShardWarnings(TimeSource time, String memberFields) {
        this.time = time;
        this.memberFields = memberFields;
    }

    void warn(String sentence, @Nullable String shard, @Nullable Throwable cause) {
        if (throttles.computeIfAbsent(sentence, key -> new Throttle()).tryAcquire(time.nanos())) {
            try {
                System.getLogger("io.locker.shards")
                        .log(
                                Level.WARNING,
                                sentence + " " + memberFields + (shard == null ? "" : " shard=" + shard),
                                cause);
            } catch (RuntimeException e) {
                // A broken logger must not stop the member.
            }
        }
    }
}
