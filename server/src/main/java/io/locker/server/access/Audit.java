package io.locker.server.access;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Command;
import io.locker.statemachine.Grant;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The audit log of broken holds, sessions ended by other users, and denied requests. Each record is one line of JSON,
 * written to the logger {@value #LOGGER} and to an optional file. It contains no access tokens or session ids.
 *
 * <p>A denial is logged the first time and then only counted, so that repeated attempts cannot fill the disk or
 * displace other records. A dedicated thread does the writing.
 *
 * <p>A line names the user that the client is logged in as, so the client cannot blame somebody else.
 */
public final class Audit implements AutoCloseable {
    static final String LOGGER = "io.locker.audit";

    private static final System.Logger LOG = System.getLogger(LOGGER);
    private static final int QUEUE = 10_000;
    /** Limits the lines for one break, so that breaking many shared holds cannot fill the queue. */
    private static final int NAMED_HOLDS = 100;

    private static final long FILE_BYTES = 16L << 20;
    private static final long CLOSE_SECONDS = 5;

    private final TimeSource time;
    private final LongSupplier clock;
    private final Optional<AuditFile> file;
    private final DenialAuditLimiter denials = new DenialAuditLimiter();
    private final ExecutorService writer;
    private volatile TimeSource.Timer timer;

    /**
     * Opens the audit log.
     *
     * @param file a file to append to; empty for none
     * @param time the monotonic clock, for counting
     * @param clock the time of day in microseconds, for timestamps
     * @throws IllegalArgumentException if the file cannot be written
     */
    public Audit(Optional<Path> file, TimeSource time, LongSupplier clock) {
        this.time = time;
        this.clock = clock;
        this.file = file.map(path -> AuditFile.open(path, FILE_BYTES));
        writer = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUE),
                task -> DaemonThreads.create("locker-audit", task));
        timer = windowEnd();
    }

    private TimeSource.Timer windowEnd() {
        return time.at(time.nanos() + DenialAuditLimiter.WINDOW.toNanos(), () -> {
            endWindow();
            timer = windowEnd();
        });
    }

    private void endWindow() {
        denials.close(now()).forEach(this::later);
    }

    /** Records a break and its outcome. Each broken hold gets its own line, which names the holder. */
    void broke(String user, Command.BreakHolds command, String outcome, List<Grant> lost) {
        if (lost.isEmpty()) {
            later(breakLine(user, command, outcome));
        }
        for (Grant grant : lost.subList(0, Math.min(lost.size(), NAMED_HOLDS))) {
            later(breakLine(user, command, outcome)
                    .put("holder", grant.claim().origin().holder())
                    .put(
                            "sessionOf",
                            SessionNamespace.ownerOf(grant.claim().id().session()))
                    .put("purpose", grant.claim().origin().purpose())
                    .put("fencingToken", Long.toString(grant.token()))
                    .put("holds", Integer.toString(lost.size())));
        }
    }

    private AuditLine breakLine(String user, Command.BreakHolds command, String outcome) {
        return new AuditLine(now(), "break", user)
                .put("lock", command.lock().value())
                .put("by", command.by())
                .put("reason", command.reason())
                .put("outcome", outcome);
    }

    /** Records an attempt to end another user's session, and its outcome. */
    void kicked(String user, String owner, String outcome) {
        later(new AuditLine(now(), "kick", user).put("sessionOf", owner).put("outcome", outcome));
    }

    /** Records the outcome of an administrative action. */
    void administered(String user, String what, String outcome, String why) {
        AuditLine line =
                new AuditLine(now(), "administer", user).put("detail", what).put("outcome", outcome);
        later(why.isEmpty() ? line : line.put("why", why));
    }

    /** Records that a user was denied a permission. */
    void denied(String user, Permission verb, String lock) {
        denied(user, verb.toString(), "lock", lock);
    }

    /** Records that a client was refused access. */
    void turnedAway(String user, String from, String why) {
        denied(user, why, "from", from);
    }

    private void denied(String user, String what, String key, String text) {
        if (denials.isFirst(user, what)) {
            later(new AuditLine(now(), "denied", user).put("what", what).put(key, text));
        }
    }

    private String now() {
        return Instant.EPOCH.plus(clock.getAsLong(), ChronoUnit.MICROS).toString();
    }

    private void later(AuditLine line) {
        try {
            writer.execute(() -> {
                String text = line.toString();
                LOG.log(Level.INFO, text);
                file.ifPresent(kept -> kept.add(text));
            });
        } catch (RejectedExecutionException e) {
            LOG.log(Level.ERROR, "An audit record was dropped, because too many are waiting to be written.");
        }
    }

    /** Writes the pending records, and closes the file. */
    @Override
    public void close() {
        timer.cancel();
        endWindow();
        writer.shutdown();
        try {
            writer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        file.ifPresent(AuditFile::close);
    }
}
