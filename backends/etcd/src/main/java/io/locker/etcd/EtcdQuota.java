package io.locker.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.locker.internal.hosts.ConnectionLimit;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** Compares the size of a member's database with its quota, which before etcd 3.6 only the metrics show. */
final class EtcdQuota {
    private static final int FULL_PERCENT = 90;
    private static final int MAX_METRICS_BYTES = 8 << 20;
    private static final int LONG_HISTORY = 1_000;
    private static final String NO_COMPACTION =
            "No compaction was seen; without --auto-compaction-retention, the history fills the quota.";

    private EtcdQuota() {}

    static void examine(URI member, @Nullable TlsOptions tls, Duration timeout, Checkup checkup) {
        String metrics = metrics(member, tls, timeout);
        long size = value(metrics, "etcd_mvcc_db_total_size_in_bytes");
        long quota = value(metrics, "etcd_server_quota_backend_bytes");
        String server = " server=" + member.getAuthority();
        String fields = server + " size=" + size + " quota=" + quota;
        examineFiles(metrics, server, checkup);
        if (size == 0 || quota == 0) {
            checkup.notChecked(Check.CAPACITY, "The member does not report its size and quota at /metrics." + server);
        } else if (quota > 0 && size * 100.0 / quota >= FULL_PERCENT) {
            checkup.finding(
                    Check.CAPACITY,
                    "The database is near its quota, at which the whole cluster refuses writes." + fields,
                    Guarantee.PROGRESS,
                    "Run etcdctl compact and defrag, and turn on compaction; or raise --quota-backend-bytes.");
        } else {
            checkup.sound(Check.CAPACITY, "The database is not near a quota." + fields);
            examineHistory(metrics, quota > 0 && size >= quota / 2, fields, checkup);
        }
    }

    /** etcd limits its connections only by the file descriptors of its process. */
    private static void examineFiles(String metrics, String server, Checkup checkup) {
        long limit = value(metrics, "process_max_fds");
        if (limit > 0) {
            new ConnectionLimit("process_max_fds" + server, value(metrics, "process_open_fds"), limit).examine(checkup);
        } else {
            checkup.notExamined(Question.SPACE, "The member does not report its open files and connections." + server);
        }
    }

    /** etcd does not show its settings, and the first compaction of a young cluster may be yet to come. */
    private static void examineHistory(String metrics, boolean isHalfFull, String fields, Checkup checkup) {
        long revision = value(metrics, "etcd_debugging_mvcc_current_revision");
        long compacted = value(metrics, "etcd_debugging_mvcc_compact_revision");
        if (compacted > 0) {
            checkup.sound(Check.CAPACITY, "The history has been compacted. upToRevision=" + compacted);
            checkup.notExamined(Question.SPACE, "Whether compaction runs regularly was not examined.");
        } else if (revision < LONG_HISTORY) {
            checkup.notExamined(Question.SPACE, NO_COMPACTION);
        } else if (isHalfFull) {
            checkup.finding(
                    Check.CAPACITY,
                    "The history has never been compacted, and half of the quota is used." + fields + " revision="
                            + revision,
                    Guarantee.PROGRESS,
                    "Turn on compaction, for example with --auto-compaction-retention=5m.");
        } else {
            checkup.notChecked(Check.CAPACITY, NO_COMPACTION + fields + " revision=" + revision);
        }
    }

    /** Returns an empty text if the member cannot be reached or has no metrics on its client port. */
    static String metrics(URI member, @Nullable TlsOptions tls, Duration timeout) {
        URI page = URI.create((tls == null ? "http://" : "https://") + member.getAuthority() + "/metrics");
        try {
            HttpURLConnection request = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
            if (tls != null && request instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(tls.load().context().getSocketFactory());
            }
            int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
            request.setConnectTimeout(millis);
            request.setReadTimeout(millis);
            request.setInstanceFollowRedirects(false);
            try (InputStream body = request.getInputStream()) {
                return new String(body.readNBytes(MAX_METRICS_BYTES), US_ASCII);
            } finally {
                request.disconnect();
            }
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns zero if the metric is missing. A negative quota means that there is none. */
    private static long value(String metrics, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " (-?[0-9]+(\\.[0-9]+)?(e\\+[0-9]+)?)$")
                .matcher(metrics);
        return line.find() ? (long) Double.parseDouble(line.group(1)) : 0;
    }
}
