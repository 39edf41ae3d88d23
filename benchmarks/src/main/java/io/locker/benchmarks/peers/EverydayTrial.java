package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.AddedRoundTrip;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.ScratchDirectory;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.SystemDescription;
import io.locker.benchmarks.lab.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Measures new names and turns, one {@link EverydayGroup} after another. */
final class EverydayTrial implements Trial {
    private final List<Entrant> entrants = new ArrayList<>();
    private final EverydaySchedule schedule;
    private final Settings settings;
    private final Path directory;
    private final Optional<Baseline> baseline;
    private final Optional<PerformancePage> page;

    EverydayTrial(List<Competitor> competitors, EverydaySchedule schedule, Settings settings) {
        this.schedule = schedule;
        this.settings = settings;
        directory = settings.directory();
        baseline = settings.optional("baseline").map(Baseline::parse);
        page = settings.optional("page").map(file -> PerformancePage.open(Path.of(file), schedule.delay()));
        for (Competitor competitor : competitors) {
            entrants.add(Entrant.of(competitor));
            if (baseline.isPresent() && competitor == Competitor.lockerOn(competitor.backend())) {
                entrants.add(new Entrant(competitor, true));
            }
        }
    }

    @Override
    public void run(Report report) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        EverydayResults results = page.map(PerformancePage::earlierResults).orElseGet(EverydayResults::new);
        List<Entrant> toRepeat = new ArrayList<>();
        try (ScratchDirectory scratch = ScratchDirectory.in(directory)) {
            EverydayGroup.Run run = new EverydayGroup.Run(
                    schedule,
                    conditions(),
                    baseline.isPresent() ? baseline.get().clientOptions(scratch.path()) : List.of(),
                    results,
                    report,
                    () -> save(results));
            for (List<Entrant> group : groups(entrants)) {
                Servers baselineServers = new Servers(
                        settings, baseline.map(Baseline::serverOptions).orElse(List.of()));
                try (EverydayGroup running = new EverydayGroup(run, new Servers(settings), baselineServers)) {
                    running.measure(group);
                }
                if (group.stream().anyMatch(results::hasFailed)) {
                    toRepeat.addAll(group);
                }
                report.note("Finished after "
                        + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s: " + titles(group));
            }
        }
        report.keep("figures", results.toLines());
        new EverydayTables(results).all().values().forEach(table -> report.print("\n" + table));
        if (!toRepeat.isEmpty()) {
            throw new IllegalStateException(
                    "A competitor failed. Repeat its comparisons with this setting: --peers=" + titles(toRepeat));
        }
    }

    private String conditions() throws IOException {
        String delay = "";
        if (!schedule.delay().isZero()) {
            long nanos = AddedRoundTrip.measure(schedule.delay());
            delay = " The proxy adds " + Report.millis(nanos) + " ms, so two round trips allow a thread "
                    + Report.rate(1e9 / (2 * nanos)) + " cycles/s.";
        }
        return LocalDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS) + ", " + SystemDescription.describe()
                + delay + " `" + schedule.settings() + "`";
    }

    /** Locker's server is compared with Curator, which is measured once for both of its rows. */
    static Collection<List<Entrant>> groups(List<Entrant> entrants) {
        Map<Backend, List<Entrant>> groups = new EnumMap<>(Backend.class);
        for (Entrant entrant : entrants) {
            Backend group = entrant.backend() == Backend.LOCKER ? Backend.ZOOKEEPER : entrant.backend();
            groups.computeIfAbsent(group, first -> new ArrayList<>()).add(entrant);
        }
        return groups.values();
    }

    private void save(EverydayResults results) throws IOException {
        Files.write(Files.createDirectories(settings.results()).resolve("peers.tsv"), results.toLines());
        if (page.isPresent()) {
            page.get().write(results);
        }
    }

    static String titles(List<Entrant> entrants) {
        return entrants.stream()
                .map(entrant -> entrant.competitor().title())
                .distinct()
                .collect(Collectors.joining(","));
    }
}
