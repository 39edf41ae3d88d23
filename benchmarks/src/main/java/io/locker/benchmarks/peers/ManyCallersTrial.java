package io.locker.benchmarks.peers;

import com.sun.management.OperatingSystemMXBean;
import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.ComparedLock;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.ProcessorTime;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.LogManager;
import java.util.stream.Stream;

/**
 * Shows whether a cycle gets more expensive when more callers share a client. Few and many virtual threads make the
 * same number of cycles, each on a new name.
 */
public final class ManyCallersTrial implements Trial {
    private static final List<Competitor> LOCKERS = Stream.of(Backend.values())
            .filter(backend -> backend != Backend.FILE)
            .map(Competitor::lockerOn)
            .toList();

    private final List<Competitor> competitors;
    private final List<Integer> callers;
    private final int rounds;
    private final Servers servers;

    /** The figures of one round. The rate counts only the cycles that succeeded. */
    private record Burst(double rate, double clientMicros, long threadsStarted, int failures) {}

    /** Reads the settings. */
    public ManyCallersTrial(Settings settings) {
        competitors = Competitor.parse(
                settings.text("peers", "redis,postgresql,mysql,etcd,zookeeper,locker"),
                Stream.concat(LOCKERS.stream(), Stream.of(Competitor.REDISSON_FENCED, Competitor.SPRING_REDIS_PUBSUB))
                        .toList(),
                LOCKERS);
        callers = List.of(settings.number("few", 100), settings.number("many", 10_000));
        rounds = settings.number("rounds", 3);
        servers = new Servers(settings);
    }

    @Override
    public void run(Report report) throws Exception {
        LogManager.getLogManager().reset();
        ExecutorService threads = virtualThreads();
        List<List<String>> rows = new ArrayList<>();
        for (Competitor competitor : competitors) {
            try (servers;
                    ComparedClient client =
                            competitor.open(servers.address(competitor.backend()), ClientOptions.DEFAULTS)) {
                Rounds.alternate(callers, 1, rounds, count -> burst(client, threads, count))
                        .forEach((count, bursts) -> rows.add(row(competitor, count, bursts)));
            }
        }
        threads.shutdown();
        report.keep("rows", rows);
        report.table(
                List.of("Lock", "Callers", "Cycles/s", "Client, µs", "Platform threads started", "Failed cycles"),
                rows);
    }

    private static List<String> row(Competitor competitor, int callers, List<Burst> bursts) {
        return List.of(
                competitor.label(),
                Report.rate(callers),
                MedianAndRange.of(bursts, Burst::rate).rate(),
                MedianAndRange.of(bursts, Burst::clientMicros).format("%,.0f"),
                String.valueOf(bursts.stream().mapToLong(Burst::threadsStarted).sum()),
                String.valueOf(bursts.stream().mapToInt(Burst::failures).sum()));
    }

    private Burst burst(ComparedClient client, ExecutorService threads, int count) throws Exception {
        int cycles = Collections.max(callers);
        String prefix = UUID.randomUUID() + "-";
        AtomicInteger next = new AtomicInteger(count);
        CountDownLatch start = new CountDownLatch(1);
        List<Future<Integer>> tasks = new ArrayList<>();
        while (tasks.size() < count) {
            int first = tasks.size();
            tasks.add(threads.submit(() -> {
                start.await();
                int failures = 0;
                for (int cycle = first; cycle < cycles; cycle = next.getAndIncrement()) {
                    failures += cycle(client.lock(prefix + cycle)) ? 0 : 1;
                }
                return failures;
            }));
        }
        // The time of the whole process includes that of threads which have ended.
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        List<Long> self = List.of(ProcessHandle.current().pid());
        ProcessorTime before = ProcessorTime.of(self);
        long usedBefore = system.getProcessCpuTime();
        long startedBefore = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
        long begin = System.nanoTime();
        start.countDown();
        int failures = 0;
        for (Future<Integer> task : tasks) {
            failures += task.get();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        double used = (double) (system.getProcessCpuTime() - usedBefore);
        return new Burst(
                (cycles - failures) / seconds,
                (used - ProcessorTime.of(self).compilerNanosSince(before)) / 1e3 / cycles,
                ManagementFactory.getThreadMXBean().getTotalStartedThreadCount() - startedBefore,
                failures);
    }

    /** Returns whether the cycle succeeded. An overloaded client or server may refuse it. */
    private static boolean cycle(ComparedLock lock) throws Exception {
        try {
            lock.acquire();
            lock.release();
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** The benchmarks are compiled for Java 17, which lacks the method. */
    private static ExecutorService virtualThreads() {
        try {
            return (ExecutorService)
                    Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This benchmark needs virtual threads. Run it with Java 21 or later.", e);
        }
    }
}
