package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.AddedRoundTrip;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.SystemDescription;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.peers.ComparedLibrary.Store;
import io.locker.benchmarks.peers.EverydayResults.Cell;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Measures new names and turns, on the loopback address and with a delay.
 *
 * <p>Libraries that are compared with each other run in alternating rounds, so a disturbance hits all of them. A
 * library that fails drops out, and the others go on.
 */
final class EverydayTrial implements Trial {
    private final List<ComparedLibrary> libraries;
    private final EverydaySchedule schedule;
    private final Settings settings;
    private final Optional<PerformancePage> page;
    private final List<ComparedLibrary> failed = new ArrayList<>();

    EverydayTrial(
            List<ComparedLibrary> libraries,
            EverydaySchedule schedule,
            Settings settings,
            Optional<PerformancePage> page) {
        this.libraries = libraries;
        this.schedule = schedule;
        this.settings = settings;
        this.page = page;
    }

    @Override
    public void run(Report report) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        EverydayResults results = page.isPresent() ? page.get().earlierResults() : new EverydayResults();
        String conditions = LocalDate.now(ZoneOffset.UTC) + ", " + SystemDescription.describe() + " The proxy adds "
                + Report.millis(AddedRoundTrip.measure(Network.DELAY)) + " ms. `" + schedule.settings() + "`";
        report.note(conditions);
        Map<Store, List<ComparedLibrary>> groups = libraries.stream()
                .collect(Collectors.groupingBy(EverydayTrial::group, TreeMap::new, Collectors.toList()));
        int unmeasured = libraries.size();
        for (List<ComparedLibrary> group : groups.values()) {
            long now = System.nanoTime();
            Duration share = schedule.share(Duration.ofNanos(now - begin), group.size(), unmeasured);
            unmeasured -= group.size();
            try (Servers servers = new Servers(settings)) {
                new Group(servers, report).measure(group, now + share.toNanos()).forEach((cell, rounds) -> {
                    Map<Figure, Double> figures = Round.summarize(rounds);
                    String server = servers.describe(cell.library().store()) + ", " + rounds.size()
                            + (rounds.size() == 1 ? " round" : " rounds");
                    results.put(cell, figures, server, conditions);
                    report.keep(cell.toString(), figures);
                });
            }
            failed.forEach(library -> results.putFailure(library, conditions));
            if (page.isPresent()) {
                page.get().write(results);
            }
            report.note("Finished after "
                    + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s: " + titles(group));
        }
        new EverydayTables(results).all().values().forEach(table -> report.print("\n" + table));
        if (!failed.isEmpty()) {
            throw new IllegalStateException(
                    "Some libraries failed. Rerun them with this setting: --peers=" + titles(failed));
        }
    }

    private static String titles(List<ComparedLibrary> libraries) {
        return libraries.stream().map(ComparedLibrary::title).collect(Collectors.joining(","));
    }

    /** Locker's server is compared with Curator. */
    private static Store group(ComparedLibrary library) {
        return library.store() == Store.LOCKER ? Store.ZOOKEEPER : library.store();
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    /** The libraries whose processes exist at the same time. */
    private final class Group {
        private final Servers servers;
        private final Report report;
        private final Map<ComparedLibrary, EverydayClients> running = new EnumMap<>(ComparedLibrary.class);
        private final Map<Cell, List<Round>> rounds = new HashMap<>();

        Group(Servers servers, Report report) {
            this.servers = servers;
            this.report = report;
        }

        /** Runs at least one round, and no further one that would probably end after the deadline. */
        Map<Cell, List<Round>> measure(List<ComparedLibrary> members, long deadline)
                throws IOException, InterruptedException {
            try {
                for (ComparedLibrary library : members) {
                    attempt(library, () -> {
                        EverydayClients clients = new EverydayClients(library, servers, schedule);
                        running.put(library, clients);
                        clients.startAndWarmUp();
                    });
                }
                for (int round = 0; round < schedule.rounds(); round++) {
                    long begin = System.nanoTime();
                    for (Workload workload : Workload.values()) {
                        for (Network network : Network.values()) {
                            measureRound(workload, network, round);
                        }
                    }
                    long end = System.nanoTime();
                    if (end - begin > deadline - end) {
                        break;
                    }
                }
                return rounds;
            } finally {
                for (EverydayClients clients : running.values()) {
                    clients.close();
                }
            }
        }

        private void measureRound(Workload workload, Network network, int number)
                throws IOException, InterruptedException {
            List<Map.Entry<ComparedLibrary, EverydayClients>> order =
                    new ArrayList<>(new TreeMap<>(running).entrySet());
            Collections.rotate(order, -number);
            for (Map.Entry<ComparedLibrary, EverydayClients> each : order) {
                attempt(
                        each.getKey(),
                        () -> rounds.computeIfAbsent(
                                        new Cell(each.getKey(), workload, network), first -> new ArrayList<>())
                                .add(each.getValue().measure(workload, network)));
            }
        }

        /** The test kit throws an {@link AssertionError} for a server that does not start. */
        private void attempt(ComparedLibrary library, Step step) throws IOException, InterruptedException {
            try {
                step.run();
            } catch (IOException | RuntimeException | AssertionError e) {
                report.note("A library failed; continuing with the others. peer=" + library.title() + " why=" + e);
                failed.add(library);
                rounds.keySet().removeIf(cell -> cell.library() == library);
                EverydayClients clients = running.remove(library);
                if (clients != null) {
                    clients.close();
                }
            }
        }
    }
}
