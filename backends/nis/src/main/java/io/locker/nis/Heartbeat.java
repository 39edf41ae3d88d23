package io.locker.nis;

import io.locker.internal.store.StalledHeartbeatDetector;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The last heartbeat of a session, numbered by the version of the bucket that it wrote. */
record Heartbeat(String session, long timeToLiveMicros, long number) {

    static Heartbeat of(String session, List<String> fields) {
        return new Heartbeat(session, GecosBucket.number(fields.get(0)), GecosBucket.number(fields.get(1)));
    }

    /** Shows the detector a bucket that was just read, and returns the sessions that were silent for their lease. */
    static Set<String> stalledIn(GecosBucket bucket, StalledHeartbeatDetector detector) {
        Set<String> stalled = new HashSet<>();
        bucket.items().forEach((session, fields) -> {
            Heartbeat beat = of(session, fields);
            if (detector.isStalled(session, beat.number, TimeUnit.MICROSECONDS.toNanos(beat.timeToLiveMicros))) {
                stalled.add(session);
            }
        });
        return stalled;
    }

    GecosBucket writeTo(GecosBucket bucket) {
        return bucket.with(session, List.of(Long.toString(timeToLiveMicros), Long.toString(number)));
    }
}
