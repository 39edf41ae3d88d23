package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.cluster.Deployment;
import io.locker.benchmarks.forgetting.Fault.Library;
import io.locker.benchmarks.forgetting.WatchedLoad.Counts;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Counts second holders while a backend fails over or restarts again and again. All libraries use the same servers at
 * the same time, and so meet the same faults.
 *
 * <p>The method:
 *
 * <ul>
 *   <li>Redis has its defaults. Three Sentinels replace a killed primary after 2 s. A killed server starts again a
 *       second after its kill or its replacement.
 *   <li>PostgreSQL and MariaDB have an asynchronous standby. It is cut off until the next job has begun and another one
 *       waits. Then the primary is killed, the standby is promoted, and the former primary becomes a copy of it.
 *   <li>Each library has four clients in one process. They compete for six lasting locks, which they hold for 0.1 to 4
 *       s, and for about seven new names a second. A holder works in steps of 0.1 s, and asks its library after each
 *       step whether the hold is still valid. Redisson's watchdog timeout is the lease. On the databases, steps and
 *       holds last ten times as long.
 *   <li>Two loops of {@code locker run} share one lock. A job works until a lease after the next fault, and needs up to
 *       2 s to stop after TERM. A fault begins only when one job runs and the other waits.
 * </ul>
 */
public final class ForgettingTrial implements Trial {
    private static final List<String> HEAD = List.of(
            "Fault", "Library", "Faults", "Faults with an overlap", "Grants", "Valid together", "Working together");

    /** A load has recovered from a fault when it has made this many grants. */
    private static final int GRANTS_BETWEEN_FAULTS = 50;

    private final List<Fault> faults;
    private final int repeats;
    private final Duration lease;
    private final String launcher;
    private final Path results;

    /** Reads the settings. */
    public ForgettingTrial(Settings settings) {
        List<Fault> known = Stream.<Fault>concat(Stream.of(RedisFault.values()), Stream.of(DatabaseFault.values()))
                .toList();
        List<String> all = known.stream().map(Fault::title).toList();
        faults = settings.choices("faults", String.join(",", all), all).stream()
                .map(title -> known.get(all.indexOf(title)))
                .toList();
        repeats = settings.number("repeats", 20);
        lease = settings.seconds("lease", 5);
        launcher = settings.text("locker", "./locker");
        results = settings.results();
    }

    @Override
    public void run(Report report) throws Exception {
        report.note("The lease is " + lease.toSeconds() + " s.");
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<List<List<String>>>> runs = new ArrayList<>();
            faults.forEach(fault -> runs.add(threads.submit(() -> measure(fault, report))));
            List<List<String>> rows = new ArrayList<>();
            for (Future<List<List<String>>> run : runs) {
                rows.addAll(run.get());
            }
            report.table(HEAD, rows);
            report.keep("rows", rows);
        } finally {
            threads.shutdownNow();
        }
    }

    private List<List<String>> measure(Fault fault, Report report) throws Exception {
        List<WatchedLoad> loads = Stream.generate(() -> new WatchedLoad(fault.step()))
                .limit(fault.libraries().size())
                .toList();
        try (Deployment servers = fault.deploy()) {
            servers.awaitHealthy();
            try (CompetingJobs jobs =
                    new CompetingJobs(launcher, servers.address(), lease, results.resolve(fault.title()))) {
                for (int at = 0; at < loads.size(); at++) {
                    Library library = fault.libraries().get(at);
                    loads.get(at)
                            .start(() -> library.competitor()
                                    .open(servers.address() + library.parameters(), ClientOptions.withLease(lease)));
                }
                return new Series(fault, servers, loads, jobs).run(report);
            } finally {
                loads.forEach(WatchedLoad::close);
            }
        }
    }

    /** The injections of one fault. */
    private final class Series {
        private final Fault fault;
        private final Deployment servers;
        private final List<WatchedLoad> loads;
        private final CompetingJobs jobs;

        Series(Fault fault, Deployment servers, List<WatchedLoad> loads, CompetingJobs jobs) {
            this.fault = fault;
            this.servers = servers;
            this.loads = loads;
            this.jobs = jobs;
        }

        List<List<String>> run(Report report) {
            int[] harmful = new int[loads.size() + 1];
            awaitRecovery(0);
            for (int done = 1; done <= repeats; done++) {
                List<Long> before = overlaps();
                int extraRound = -done;
                fault.inject(servers, () -> passJobOn(extraRound));
                Await.letPass(lease);
                long runs = jobs.count("run");
                jobs.beginRound(done);
                awaitRecovery(runs);
                List<Long> after = overlaps();
                for (int at = 0; at < harmful.length; at++) {
                    harmful[at] += after.get(at) > before.get(at) ? 1 : 0;
                }
                report.print("fault=" + fault.title() + " done=" + done + " overlaps=" + after);
            }
            report.print("fault=" + fault.title() + " jobsStopped=" + jobs.count("stopped"));
            return rows(harmful);
        }

        /** Lets the waiting job begin, so that a replica that lags misses its grant. */
        private void passJobOn(int round) {
            long runs = jobs.count("run");
            jobs.beginRound(round);
            awaitJobs(runs);
        }

        private void awaitJobs(long runs) {
            Fault.await("a job has begun", () -> jobs.count("run") > runs);
            Fault.await("the other job waits", jobs::areBothConnected);
        }

        /** Each fault must meet a running job, a waiting one, and clients that take locks. */
        private void awaitRecovery(long runs) {
            servers.awaitHealthy();
            List<Long> before =
                    loads.stream().map(load -> load.counts().grants()).toList();
            for (int at = 0; at < loads.size(); at++) {
                WatchedLoad load = loads.get(at);
                long enough = before.get(at) + GRANTS_BETWEEN_FAULTS;
                Fault.await(
                        fault.libraries().get(at).label() + " grants locks",
                        () -> load.counts().grants() >= enough);
            }
            awaitJobs(runs);
        }

        private List<Long> overlaps() {
            return Stream.concat(loads.stream().map(load -> load.counts().overlaps()), Stream.of(jobs.count("overlap")))
                    .toList();
        }

        private List<List<String>> rows(int[] harmful) {
            List<List<String>> rows = new ArrayList<>();
            for (int at = 0; at < loads.size(); at++) {
                Counts counts = loads.get(at).counts();
                rows.add(row(
                        fault.libraries().get(at).label(),
                        harmful[at],
                        counts.grants(),
                        counts.validTogether(),
                        counts.workingTogether()));
            }
            long overlaps = jobs.count("overlap");
            rows.add(
                    1,
                    row("`locker run`", harmful[loads.size()], jobs.count("run") + overlaps, Report.UNKNOWN, overlaps));
            return rows;
        }

        private List<String> row(String label, Object... figures) {
            return Stream.concat(Stream.of(fault.title(), label, repeats), Stream.of(figures))
                    .map(Object::toString)
                    .toList();
        }
    }
}
