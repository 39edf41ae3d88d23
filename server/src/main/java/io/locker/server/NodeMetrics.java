package io.locker.server;

import io.locker.server.engine.TableObserver;
import io.locker.server.engine.TableStatistics;
import io.locker.server.grpc.GrpcEndpoint.Disk;
import io.locker.server.grpc.GrpcEndpoint.Space;
import io.locker.server.http.PrometheusText;
import io.locker.server.raft.storage.FsyncListener;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockTable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The metrics of queues, disk and memory. A scrape only reads what was measured before, so it never blocks.
 *
 * <p>No metric contains a lock's name, because anybody can read {@code /metrics} without a login.
 */
final class NodeMetrics implements FsyncListener, TableObserver {
    private static final String EXPIRY = "locker_certificate_expiry_timestamp_seconds";
    private static final String VERSION =
            Objects.requireNonNullElse(NodeMetrics.class.getPackage().getImplementationVersion(), "development");

    private final NodeSecurity security;
    private final LongAdder expiredSessions = new LongAdder();
    private final TimeSource time;
    private final File data;
    private final long tableLimit;
    private final DurationHistogram waits = new DurationHistogram(0.001, 0.01, 0.1, 0.5, 1, 5, 10, 30, 60, 300, 1800);
    private final DurationHistogram fsyncs =
            new DurationHistogram(0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5);
    private volatile OptionalLong fsyncSince = OptionalLong.empty();
    private volatile Sample latest;
    private volatile String fileSystem = "";

    private record Sample(TableStatistics table, int unreachable, long diskFree, long diskSize) {}

    NodeMetrics(ServerConfig config, NodeSecurity security, TimeSource time) {
        this.security = security;
        this.time = time;
        data = config.data().toFile();
        tableLimit = config.limits().tableBytes();
        latest = new Sample(TableStatistics.EMPTY, 0, 0, 0);
    }

    /** Records the given statistics and the current disk space; may block. */
    void sample(TableStatistics table, int unreachable) {
        if (fileSystem.isEmpty()) {
            fileSystem = readFileSystem();
        }
        latest = new Sample(table, unreachable, data.getUsableSpace(), data.getTotalSpace());
    }

    private String readFileSystem() {
        try {
            return Files.getFileStore(data.toPath()).type();
        } catch (IOException e) {
            return "unknown";
        }
    }

    @Override
    public void applied(Command command, LockTable.CommandResult result, LockTable table) {
        for (Event event : result.events()) {
            if (event instanceof Event.SessionEnded ended && ended.expired()) {
                expiredSessions.increment();
            }
        }
    }

    Space space() {
        Sample sample = latest;
        Disk disk = new Disk(fileSystem, TimeUnit.NANOSECONDS.toMillis(runningFsyncNanos()));
        return new Space(sample.diskFree(), sample.diskSize(), sample.table().bytes(), tableLimit, disk);
    }

    void waitEnded(long nanos) {
        waits.record(nanos);
    }

    @Override
    public void fsyncStarted() {
        fsyncSince = OptionalLong.of(time.nanos());
    }

    @Override
    public void fsyncEnded() {
        fsyncs.record(runningFsyncNanos());
        fsyncSince = OptionalLong.empty();
    }

    private long runningFsyncNanos() {
        OptionalLong since = fsyncSince;
        return since.isPresent() ? time.nanos() - since.getAsLong() : 0;
    }

    String text() {
        PrometheusText out = new PrometheusText();
        Sample sample = latest;
        TableStatistics table = sample.table();
        waits.write(out, "locker_wait_seconds", "how long claims waited in a queue, until granted or withdrawn");
        out.gauge("locker_waiters", "waiting claims", table.waiters());
        out.gauge("locker_longest_queue", "claims waiting for the most contended lock", table.longestQueue());
        out.gauge("locker_oldest_hold_seconds", "the age of the oldest hold", table.oldestHoldMicros() / 1e6);
        out.gauge("locker_table_bytes", "estimated heap used by sessions, locks and claims", table.bytes());
        out.gauge(
                "locker_table_limit_bytes",
                "the table size above which new sessions and claims are refused",
                tableLimit);
        out.gauge("locker_raft_unreachable_members", "members that do not respond to the leader", sample.unreachable());
        fsyncs.write(out, "locker_fsync_seconds", "how long it took to write log entries and force them to disk");
        out.gauge("locker_fsync_running_seconds", "the age of the write in progress", runningFsyncNanos() / 1e9);
        out.gauge("locker_disk_free_bytes", "usable space on the data directory's file system", sample.diskFree());
        out.gauge("locker_disk_size_bytes", "the size of the data directory's file system", sample.diskSize());
        Runtime java = Runtime.getRuntime();
        out.gauge("locker_heap_used_bytes", "heap in use, including garbage", java.totalMemory() - java.freeMemory());
        out.gauge("locker_heap_max_bytes", "the maximum heap size", java.maxMemory());
        out.counter(
                "locker_sessions_expired_total",
                "sessions that expired while this node was the leader",
                expiredSessions.sum());
        out.header("locker_build_info", "gauge", "always 1; the label has the version of this node");
        out.sample("locker_build_info{version=\"" + VERSION + "\"}", 1);
        writeExpiry(out);
        return out.toString();
    }

    private void writeExpiry(PrometheusText out) {
        if (security.clients().isPresent() || security.peers().isPresent()) {
            out.header(EXPIRY, "gauge", "when the certificate in use expires, in seconds since 1970");
        }
        security.clients()
                .ifPresent(tls ->
                        out.sample(EXPIRY + "{use=\"clients\"}", tls.expiry().getEpochSecond()));
        security.peers()
                .ifPresent(tls ->
                        out.sample(EXPIRY + "{use=\"peers\"}", tls.expiry().getEpochSecond()));
    }
}
