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

/** Measures the fault matrix. Faults mostly wait, so set-ups run side by side. */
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
