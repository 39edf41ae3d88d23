package io.locker.benchmarks.faults;

import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Samples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Formats the three tables that {@code docs/evidence/fault-matrix.md} summarizes. */
final class FaultTables {
    private static final List<Fault> SINGLE_FAULTS = Stream.of(Fault.values())
            .filter(fault -> fault.target != Fault.Target.CLUSTER)
            .toList();
    private static final List<String> SURVIVAL_HEAD =
            List.of("Set-up", "Holds survived", "Waiters survived", "Exceptions", "Restart in s", "Violations");
    private static final List<String> NEXT_GRANT_HEAD = Stream.concat(
                    Stream.of("Set-up"), SINGLE_FAULTS.stream().map(fault -> fault.title))
            .toList();
    private static final List<String> FAILOVER_HEAD = List.of(
            "Set-up",
            "Fault",
            "Outage in s",
            "New leaders",
            "Holds survived",
            "Waiters survived",
            "Next grant in s",
            "Hand-overs",
            "Violations");

    /** What the injections of one fault did to one set-up. */
    record Cell(List<Outcome> victims, List<Long> outageNanos, List<Boolean> leaderChanges) {
        Cell() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private FaultTables() {}

    /** Returns the tables that have rows, each below its title. */
    static String of(Map<FaultSetup, Map<Fault, Cell>> cells) {
        List<List<String>> survival = new ArrayList<>();
        List<List<String>> nextGrant = new ArrayList<>();
        List<List<String>> failovers = new ArrayList<>();
        cells.forEach((setup, row) -> {
            if (setup.isReplicated()) {
                row.forEach((fault, cell) -> failovers.add(failoverRow(setup, fault, cell)));
            } else {
                survival.add(survivalRow(setup, row));
                nextGrant.add(nextGrantRow(setup, row));
            }
        });
        return table("Single servers", SURVIVAL_HEAD, survival)
                + table("Next grant in s, at most", NEXT_GRANT_HEAD, nextGrant)
                + table("Failovers", FAILOVER_HEAD, failovers);
    }

    private static String table(String title, List<String> head, List<List<String>> rows) {
        return rows.isEmpty() ? "" : title + "\n\n" + Report.markdown(head, rows) + "\n\n";
    }

    private static List<String> survivalRow(FaultSetup setup, Map<Fault, Cell> row) {
        return List.of(
                setup.title(),
                share(victims(row, Fault::sparesHolds), Outcome::holdSurvived),
                share(victims(row, Fault::sparesWaiters), Outcome::waiterSurvived),
                exceptions(row),
                range(row.getOrDefault(Fault.RESTART, new Cell()).outageNanos(), "%.1f"),
                violations(victims(row, fault -> true)));
    }

    /** Names each fault whose victims did not all fare as they should. */
    private static String exceptions(Map<Fault, Cell> row) {
        List<String> exceptions = new ArrayList<>();
        row.forEach((fault, cell) -> {
            List<String> found = new ArrayList<>();
            BiConsumer<String, Predicate<Outcome>> check = (text, condition) -> {
                if (cell.victims().stream().anyMatch(condition)) {
                    found.add(share(cell.victims(), condition) + " " + text);
                }
            };
            check.accept("holds lost", victim -> fault.sparesHolds() && !victim.holdSurvived());
            check.accept("holds not ended", victim -> !fault.sparesHolds() && victim.holdSurvived());
            check.accept("waiters failed", victim -> fault.sparesWaiters() && !victim.waiterSurvived());
            check.accept("with a violation", victim -> !victim.violations().isEmpty());
            if (!found.isEmpty()) {
                exceptions.add(fault.title + ": " + String.join(", ", found));
            }
        });
        return exceptions.isEmpty() ? "none" : String.join("; ", exceptions);
    }

    private static List<String> nextGrantRow(FaultSetup setup, Map<Fault, Cell> row) {
        List<String> columns = new ArrayList<>(List.of(setup.title()));
        for (Fault fault : SINGLE_FAULTS) {
            Samples times = Samples.of(recoveries(victims(row, fault::equals)));
            columns.add(times.count() == 0 ? Report.UNKNOWN : seconds(times.max()));
        }
        return columns;
    }

    private static List<String> failoverRow(FaultSetup setup, Fault fault, Cell cell) {
        return List.of(
                setup.title(),
                fault.title,
                range(cell.outageNanos(), "%.0f"),
                share(cell.leaderChanges(), changed -> changed),
                share(cell.victims(), Outcome::holdSurvived),
                share(cell.victims(), Outcome::waiterSurvived),
                range(recoveries(cell.victims()).boxed().toList(), "%.1f"),
                Integer.toString(
                        cell.victims().stream().mapToInt(Outcome::handOvers).sum()),
                violations(cell.victims()));
    }

    static List<Outcome> victims(Map<Fault, Cell> row, Predicate<Fault> faults) {
        return row.values().stream()
                .flatMap(cell -> cell.victims().stream())
                .filter(victim -> faults.test(victim.fault()))
                .toList();
    }

    private static LongStream recoveries(List<Outcome> victims) {
        return victims.stream().flatMapToLong(victim -> victim.recoveryNanos().stream());
    }

    private static <T> String share(List<T> all, Predicate<T> condition) {
        return all.isEmpty() ? Report.UNKNOWN : all.stream().filter(condition).count() + " of " + all.size();
    }

    private static String violations(List<Outcome> victims) {
        int sum =
                victims.stream().mapToInt(victim -> victim.violations().size()).sum();
        return sum == 0 ? "0" : "**" + sum + "**";
    }

    private static String range(List<Long> nanos, String pattern) {
        if (nanos.isEmpty()) {
            return Report.UNKNOWN;
        }
        return Stream.of(Collections.min(nanos), Collections.max(nanos))
                .map(time -> seconds(time, pattern))
                .distinct()
                .collect(Collectors.joining(" to "));
    }

    static String seconds(long nanos) {
        return seconds(nanos, "%.1f");
    }

    private static String seconds(long nanos, String pattern) {
        return nanos == Outcome.NOT_RECOVERED ? "timeout" : Report.format(pattern, nanos / 1e9);
    }
}
