package io.locker.server.command;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.failure.Causes;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps libraries from flooding the log. SOFAJRaft and its transport report each attempt to reach a node that is down,
 * many times a second; the node logs that once itself. Any other message passes once in ten minutes.
 *
 * <p>Routine messages are recognized by their text, because the same loggers report real faults.
 */
final class LibraryLogFilter implements Filter {
    static final Duration REPEAT_AFTER = Duration.ofMinutes(10);

    private static final int MAX_KINDS = 1_000;
    private static final String TRANSPORT = "com.alipay.sofa.common.log";

    /** What SOFAJRaft logs when the node keeps it from handling {@code SIGUSR2}. */
    private static final String SIGNAL_VETOED = "Fail to add signal.";

    private static final Pattern NUMBER = Pattern.compile("0x\\p{XDigit}+|[0-9]+");

    /** The messages that SOFAJRaft 1.4 logs about a node that is down, and during a normal start or election. */
    private static final Pattern ROUTINE = Pattern.compile(String.join(
            "|",
            "^Fail to (connect|init sending channel|start replicator|add a replicator)",
            "^Fail to check (replicator|install snapshot) connection",
            "^Fail to issue RPC to .*Status\\[(EINTERNAL|ETIMEDOUT|EHOSTDOWN)",
            "Status\\[ENOENT<[0-9]+>: The node is starting",
            "^(Heartbeat timeout!|Invoke send failed|JRaft SET )",
            "channel init failed",
            "(PreVote|RequestVote) to \\S+ error: Status\\[(EINTERNAL|ETIMEDOUT)",
            "received (invalid|stale) (PreVote|RequestVote)Response",
            "steps down when election reaching vote timeout",
            "reject term_unmatched AppendEntriesRequest",
            "failure, try to send a probe request"));

    private final LongSupplier nanos;

    @GuardedBy("this")
    private final Map<String, Repeats> repeats = new HashMap<>();

    private record Repeats(long shownAt, long suppressed) {}

    /** Creates a filter that uses the given monotonic clock. */
    LibraryLogFilter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Override
    public boolean isLoggable(LogRecord entry) {
        String logger = String.valueOf(entry.getLoggerName());
        if (logger.startsWith("io.locker")) {
            return true;
        }
        String message = String.valueOf(entry.getMessage());
        Throwable cause = entry.getThrown() == null ? null : Causes.root(entry.getThrown());
        boolean transport = logger.equals(TRANSPORT);
        if ((transport && isPeerDown(cause)) || message.equals(SIGNAL_VETOED)) {
            return false;
        }
        if (cause == null
                && logger.startsWith("com.alipay.")
                && ROUTINE.matcher(message).find()) {
            return false;
        }
        // A checked exception comes from the network or the disk, so its message suffices. A bug keeps its stack trace.
        if (cause instanceof Exception && !(cause instanceof RuntimeException)) {
            message += " cause=\"" + cause + '"';
            entry.setThrown(null);
            entry.setLevel(transport ? Level.WARNING : entry.getLevel());
        }
        OptionalLong suppressed = admit(logger + NUMBER.matcher(message).replaceAll("#"));
        entry.setMessage(suppressed.orElse(0) > 0 ? message + " suppressed=" + suppressed.getAsLong() : message);
        return suppressed.isPresent();
    }

    /** Returns false for an unknown host or a rejected certificate, because an operator must fix those. */
    private static boolean isPeerDown(@Nullable Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof ClosedChannelException;
    }

    /** Returns how many messages of this kind were suppressed before this one; empty if this one is suppressed too. */
    private synchronized OptionalLong admit(String kind) {
        long now = nanos.getAsLong();
        Repeats before = repeats.get(kind);
        if (before != null && now - before.shownAt() < REPEAT_AFTER.toNanos()) {
            repeats.put(kind, new Repeats(before.shownAt(), before.suppressed() + 1));
            return OptionalLong.empty();
        }
        if (repeats.size() >= MAX_KINDS) {
            repeats.clear();
        }
        repeats.put(kind, new Repeats(now, 0));
        return OptionalLong.of(before == null ? 0 : before.suppressed());
    }
}
