package io.locker.benchmarks.faults;

import io.locker.benchmarks.faults.SetupRun.Plan;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Measures the fault matrix. Faults mostly wait, so set-ups run side by side.
 *
 * <p>A run appends each outcome to {@code faults.tsv}, and the tables to {@code faults.md}. A set-up without its server
 * is skipped.
 *
 * <p>The settings:
 *
 * <ul>
 *   <li>{@code --backends}: {@code single}, {@code replicated}, or set-ups such as
 *       {@code redis,redisson,kafka-cluster}.
 *   <li>{@code --faults}: only some faults, such as {@code pause,leader-killed}.
 *   <li>{@code --repeats}: the victims of each network fault on a single server.
 *   <li>{@code --lanes}: how many victims use a single server at a time.
 *   <li>{@code --failovers}: the injections of each fault into a replicated set-up, which take one to two minutes each.
 *   <li>{@code --minutes}: the time budget. Each fault is injected at least once, but repeated only while over two
 *       minutes remain.
 *   <li>{@code --parallel}: how many set-ups run at a time.
 *   <li>{@code --results}: the directory for both files and the clients' logs; each run overwrites them.
 * </ul>
 *
 * <p>The page {@code docs/evidence/fault-matrix.md} defines the outcomes. A fault begins 2 to 12 s after its victim has
 * started. Each network fault has its own proxy and moment, whereas a signal hits all victims of a server together.
 *
 * <ul>
 *   <li>The next grant on a single server is that of a free lock to the victim, or after a kill, that of the victim's
 *       lock to the rival. Every second victim stays idle instead, because requests can reveal a dead connection.
 *   <li>The check for violations misses an overlap that is shorter than a message between the processes.
 *       {@code FaultMatrixTest} shows that it finds a planted second holder. The peers' locks have no tokens.
 *       Redisson's {@code isHeldByCurrentThread()} asks the server, so a holder that is cut off gets no answer, which
 *       is no violation.
 *   <li>Servers keep their default timeouts. Redis has {@code appendonly yes}, MariaDB flushes each commit, and a
 *       single Kafka has {@code replication=1}. A single MongoDB is a replica set of one. On Kubernetes, the faults hit
 *       the API server, and not its etcd. Curator has a session of 40 s, and retries with
 *       {@code ExponentialBackoffRetry(1000, 3)}.
 * </ul>
 *
 * <p>A replicated set-up has three nodes, except for these. A client's address names all servers.
 *
 * <ul>
 *   <li>Redis with Sentinel: a primary, a replica, and three Sentinels with a quorum of two.
 *   <li>Redis Cluster: three primaries, each with a replica.
 *   <li>PostgreSQL: a primary and a streaming standby, which the benchmark promotes 10 s after the fault began. A new
 *       standby replaces the old primary after 40 s.
 * </ul>
 *
 * <p>On replicated set-ups:
 *
 * <ul>
 *   <li>The leader is the server that writes Locker's data. On Kafka, each node is a broker and a controller, and the
 *       topic has one partition.
 *   <li>In a partition, proxies hold back all data between nodes, while clients still reach them all. The proxies
 *       deliver at once when it ends, whereas a real network waits for TCP's next retransmission.
 *   <li>In a rolling restart, each server shuts down cleanly and starts again, the leader last. PostgreSQL and Redis
 *       promote no replica.
 *   <li>A failover hits the rival too. Holds are judged a lease plus 5 s after all servers are healthy again, so that a
 *       returning leader has time to do harm. Until then, one victim stays idle. The other keeps taking new locks, and
 *       hands each to the rival after half a second. Each such hand-over is checked for a violation, and the longest
 *       wait for a free lock is the next grant.
 * </ul>
 */
public final class FaultMatrixTrial implements Trial {
    /** Set-ups start one at a time, so that their JVMs do not starve each other. One that hangs is passed. */
    private static final Duration TURN_TO_START = Duration.ofMinutes(1);

    /** About how long a failover and its observation take. */
    private static final Duration FAILOVER_TIME = Duration.ofMinutes(2);

    private final List<FaultSetup> setups;
    private final int parallel;
    private final Duration timeLimit;
    private final Plan plan;
    private final Path directory;

    public FaultMatrixTrial(Settings settings) {
        Map<String, List<FaultSetup>> backends = byName(FaultSetup.values());
        Map<Boolean, List<FaultSetup>> groups =
                Stream.of(FaultSetup.values()).collect(Collectors.partitioningBy(FaultSetup::isReplicated));
        groups.forEach((replicated, group) -> backends.put(replicated ? "replicated" : "single", group));
        // The replicated set-ups and the last ones take longest, so they start first.
        setups = choose(settings, "backends", "single", backends).stream()
                .sorted(Comparator.comparing(FaultSetup::isReplicated)
                        .thenComparing(Comparator.naturalOrder())
                        .reversed())
                .toList();
        Map<String, List<Fault>> faults = byName(Fault.values());
        plan = new Plan(
                choose(settings, "faults", String.join(",", faults.keySet()), faults),
                settings.number("lanes", 10),
                settings.number("repeats", 27),
                settings.number("failovers", 10),
                settings.results());
        parallel = settings.number("parallel", 15);
        timeLimit = Duration.ofMinutes(settings.number("minutes", 120));
        directory = settings.directory();
    }

    private static <E extends Enum<E>> Map<String, List<E>> byName(E[] values) {
        Map<String, List<E>> known = new LinkedHashMap<>();
        for (E value : values) {
            known.put(value.name().toLowerCase(Locale.ROOT).replace('_', '-'), List.of(value));
        }
        return known;
    }

    private static <E extends Enum<E>> List<E> choose(
            Settings settings, String setting, String unlessGiven, Map<String, List<E>> known) {
        return settings.choices(setting, unlessGiven, known.keySet()).stream()
                .flatMap(name -> known.getOrDefault(name, List.of()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Prints what was measured even if one set-up's run fails, and then throws that failure. */
    @Override
    public void run(Report report) throws Exception {
        FaultMatrix matrix = new FaultMatrix(Files.createDirectories(plan.logs()));
        report.note("Each outcome updates faults.tsv and faults.md in " + plan.logs() + ".");
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ScratchDirectory scratch = ScratchDirectory.in(directory)) {
            List<CompletableFuture<Void>> runs = new ArrayList<>();
            Semaphore places = new Semaphore(parallel);
            Shared shared = new Shared(matrix, scratch, report, System.nanoTime());
            for (FaultSetup setup : setups) {
                if (!plan.of(setup).faults().isEmpty()) {
                    places.acquire();
                    CountDownLatch started = new CountDownLatch(1);
                    runs.add(CompletableFuture.runAsync(() -> run(setup, shared, started), threads)
                            .whenComplete((done, failure) -> places.release()));
                    if (!started.await(TURN_TO_START.toSeconds(), TimeUnit.SECONDS)) {
                        shared.announce(setup, "is still starting.");
                    }
                }
            }
            try {
                CompletableFuture.allOf(runs.toArray(CompletableFuture<?>[]::new))
                        .get();
            } finally {
                matrix.print(report);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void run(FaultSetup setup, Shared shared, CountDownLatch started) {
        try (SetupRun run = new SetupRun(setup, plan.of(setup), shared.matrix(), shared.scratch())) {
            run.run(
                    () -> {
                        shared.announce(setup, "has started.");
                        started.countDown();
                    },
                    () -> shared.elapsed().plus(FAILOVER_TIME).compareTo(timeLimit) < 0);
            shared.announce(setup, "is done.");
        } catch (TestAbortedException missingServer) {
            shared.announce(setup, "is skipped. " + missingServer.getMessage());
        } catch (Exception | AssertionError e) {
            shared.announce(setup, "has failed: " + e);
            throw new IllegalStateException("A set-up's run failed. setup=" + setup + " cause=" + e, e);
        } finally {
            started.countDown();
        }
    }

    /** What the set-ups of one run share. */
    private record Shared(FaultMatrix matrix, ScratchDirectory scratch, Report report, long began) {
        Duration elapsed() {
            return Duration.ofNanos(System.nanoTime() - began);
        }

        void announce(FaultSetup setup, String event) {
            report.print("After " + elapsed().toSeconds() + " s, " + setup.title() + " " + event);
        }
    }
}
