package io.locker.nis;

import io.locker.spi.TimeSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures on this process's monotonic clock how long each session's heartbeat has been unchanged. It counts from when
 * it first saw the heartbeat, which is after the owner sent it. The owner's lease therefore ends before this class
 * reports it as expired.
 */
final class StalledHeartbeatDetector {
    private final TimeSource time;
    private final Map<String, Map<Heartbeat, Long>> firstSeenByAccount = new ConcurrentHashMap<>();

    /** The last heartbeat of a session, numbered by the version of the bucket that it wrote. */
    record Heartbeat(String session, long timeToLiveMicros, long number) {

        static Heartbeat of(String session, List<String> fields) {
            return new Heartbeat(session, GecosBucket.number(fields.get(0)), GecosBucket.number(fields.get(1)));
        }

        GecosBucket writeTo(GecosBucket bucket) {
            return bucket.with(session, List.of(Long.toString(timeToLiveMicros), Long.toString(number)));
        }
    }

    StalledHeartbeatDetector(TimeSource time) {
        this.time = time;
    }

    /** Records a bucket that was just read, and returns its sessions that were silent for their time to live. */
    Set<String> expired(String account, GecosBucket bucket) {
        Map<Heartbeat, Long> before = firstSeenByAccount.getOrDefault(account, Map.of());
        Map<Heartbeat, Long> firstSeen = new HashMap<>();
        Set<String> expired = new HashSet<>();
        long now = time.nanos();
        bucket.items().forEach((session, fields) -> {
            Heartbeat beat = Heartbeat.of(session, fields);
            long since = before.getOrDefault(beat, now);
            firstSeen.put(beat, since);
            if (TimeUnit.NANOSECONDS.toMicros(now - since) > beat.timeToLiveMicros()) {
                expired.add(session);
            }
        });
        // One thread may overwrite another's observation, which only restarts a count.
        firstSeenByAccount.put(account, firstSeen);
        return expired;
    }
}
