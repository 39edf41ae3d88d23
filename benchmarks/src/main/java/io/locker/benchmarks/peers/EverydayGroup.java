package io.locker.benchmarks.peers;

import static java.util.Objects.requireNonNull;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.opentest4j.TestAbortedException;

/**
 * The entrants that are compared with each other. They alternate in rounds, and one that fails drops out.
 *
 * <p>Each entrant has one process, which warms up and then serves all rounds.
 */
final class EverydayGroup implements AutoCloseable {
    private final Run run;
    private final Servers servers;
    private final Servers baselineServers;
    private final Map<Entrant, Servers> ownServers = new TreeMap<>();
    private final List<Entrant> members = new ArrayList<>();
    private final Map<Entrant, EverydayClient> warm = new TreeMap<>();

    /**
     * What all groups of a run share.
     *
     * @param conditions when and where the run takes place
     * @param baselineOptions the JVM options of the baseline's client processes
     * @param save writes the results
     */
    record Run(
            EverydaySchedule schedule,
            String conditions,
            List<String> baselineOptions,
            EverydayResults results,
            Report report,
            Step save) {}

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    private interface EntrantStep {
        void run(Entrant entrant) throws IOException, InterruptedException;
    }

    EverydayGroup(Run run, Servers servers, Servers baselineServers) {
        this.run = run;
        this.servers = servers;
        this.baselineServers = baselineServers;
    }

    void measure(List<Entrant> entrants) throws IOException, InterruptedException {
        members.addAll(entrants);
        forEach(0, entrant -> {
            serversOf(entrant).address(entrant.backend());
            run.results.begin(entrant, run.conditions, serversOf(entrant).describe(entrant.backend()));
        });
        forEach(0, this::warmUp);
        for (int round = 0; round < run.schedule.rounds(); round++) {
            for (Scenario scenario : Scenario.WARM) {
                forEach(round, entrant -> requireNonNull(warm.get(entrant)).measure(scenario));
            }
        }
        forEach(0, entrant -> {
            try (EverydayClient client = requireNonNull(warm.remove(entrant))) {
                client.count();
            }
        });
    }

    /**
     * The baseline shares no server that runs Locker's code, which a database does in its procedures. Nobody shares a
     * MongoDB, because the change streams of idle clients read every write of the others.
     */
    private Servers serversOf(Entrant entrant) {
        if (entrant.backend() == Backend.MONGODB) {
            return ownServers.computeIfAbsent(entrant, first -> servers.another());
        }
        boolean runsLockersCode =
                Set.of(Backend.POSTGRESQL, Backend.MYSQL, Backend.LOCKER).contains(entrant.backend());
        return entrant.baseline() && runsLockersCode ? baselineServers : servers;
    }

    private void warmUp(Entrant entrant) throws IOException {
        List<String> options = entrant.baseline() ? run.baselineOptions : List.of();
        EverydayClient client = new EverydayClient(entrant, serversOf(entrant), options, run.schedule, run.results);
        warm.put(entrant, client);
        client.warmUp();
    }

    /** Runs a step for each member, and saves the results. A server that does not start throws an AssertionError. */
    private void forEach(int round, EntrantStep step) throws IOException, InterruptedException {
        for (Entrant entrant : Rounds.order(members, round)) {
            try {
                step.run(entrant);
            } catch (TestAbortedException e) {
                run.report.note("A competitor is skipped. who=" + entrant.title() + " why=" + e.getMessage());
                members.remove(entrant);
            } catch (IOException | RuntimeException | AssertionError e) {
                run.report.note("A competitor failed; the others go on. who=" + entrant.title() + " why=" + e);
                run.results.fail(entrant, run.conditions);
                members.remove(entrant);
                EverydayClient client = warm.remove(entrant);
                if (client != null) {
                    client.close();
                }
            }
        }
        run.save.run();
    }

    @Override
    public void close() throws IOException {
        try (servers;
                baselineServers) {
            for (EverydayClient client : warm.values()) {
                client.close();
            }
        } finally {
            ownServers.values().forEach(Servers::close);
        }
    }
}
