package io.locker.server.access;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Limits the audit lines for denials. In each time window, the first denial of a kind is logged immediately, for a
 * limited number of kinds. All others are counted, and the counts are logged when the window ends.
 */
final class DenialAuditLimiter {
    static final Duration WINDOW = Duration.ofMinutes(1);

    /** The maximum number of kinds in a window, which therefore has at most {@code 2 * KINDS + 1} lines. */
    static final int KINDS = 16;

    private final Map<DenialKey, LongAdder> again = new ConcurrentHashMap<>();
    private final LongAdder others = new LongAdder();

    /** A kind of denial; denials with equal keys are counted together. */
    private record DenialKey(String user, String what) {}

    /** Counts a denial, and returns whether to log it immediately. */
    boolean isFirst(String user, String what) {
        DenialKey kind = new DenialKey(user, what);
        LongAdder known = again.get(kind);
        if (known == null && again.size() >= KINDS) {
            others.increment();
            return false;
        }
        LongAdder before = known != null ? known : again.putIfAbsent(kind, new LongAdder());
        if (before != null) {
            before.increment();
        }
        return before == null;
    }

    /** Starts a new window, and returns the lines that summarize the previous one. */
    List<AuditLine> close(String at) {
        List<AuditLine> lines = new ArrayList<>();
        for (DenialKey kind : List.copyOf(again.keySet())) {
            LongAdder count = again.remove(kind);
            if (count != null && count.sum() > 0) {
                lines.add(new AuditLine(at, "denied again", kind.user())
                        .put("what", kind.what())
                        .put("times", Long.toString(count.sum())));
            }
        }
        long otherDenials = others.sumThenReset();
        if (otherDenials > 0) {
            lines.add(new AuditLine(at, "denied again", "")
                    .put("what", "others")
                    .put("times", Long.toString(otherDenials)));
        }
        return lines;
    }
}
