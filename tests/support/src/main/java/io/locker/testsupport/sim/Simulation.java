package io.locker.testsupport.sim;

import io.locker.testsupport.sim.store.StoreWorld;
import io.locker.testsupport.sim.table.LogWorld;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimulatedWorld;
import io.locker.testsupport.sim.world.Violation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulated world from one seed: clients, network, clocks, faults, and a store, a log or a service. The same
 * seed produces the same run on every machine and Java version.
 *
 * <p>All locking decisions are made by production code: the lock state machine, the store protocol's lock clients and
 * the session lifecycle. Time, the network, the store or log, and the callers are simulated.
 *
 * <p>Callers try, wait, share, upgrade, take tickets, attach values, merge work, keep locks and break them. Multi-locks
 * of 1, 2, 65 and 300 names run beside locks that are nested in order, and crash between their batches. In every world,
 * networks split, processes freeze or crash, clocks drift or are set, and backends restart, roll back or lose
 * everything. Each kind of world has further faults:
 *
 * <ul>
 *   <li>A store ({@code STORE}): messages are late, lost, duplicated and reordered. Wake-ups arrive again after a
 *       failover, and those of some clients carry no record. Half of the stores that lose data then pause their grants.
 *   <li>A log ({@code HOST}): appends are lost, late or applied twice. Newcomers join from a snapshot, and the log
 *       loses its end.
 *   <li>The lock server ({@code SERVER}): nodes restart from snapshots, a leader is deposed without knowing it,
 *       connections break unnoticed, and the cluster is restored from a backup.
 * </ul>
 */
public final class Simulation {
    /** How many lines of a trace a report shows. */
    private static final int LAST_LINES = 40;

    /** The kinds of worlds that need no server. */
    public enum Kind implements SimulatedBackendKind {
        /** A compare-and-set store. */
        STORE,
        /** A log that every process follows. */
        HOST;

        /**
         * Returns the kind of world for a seed; one seed in four selects a log.
         *
         * @param seed the seed
         * @return the kind
         */
        public static Kind of(long seed) {
            return Long.remainderUnsigned(seed, 4) == 0 ? HOST : STORE;
        }

        @Override
        public String module() {
            return "tests/core";
        }

        @Override
        public String replayTest() {
            return "ReplayTest";
        }

        @Override
        public SimulatedWorld open(long seed, Set<PlantedBug> bugs, boolean keepsText) {
            return this == HOST ? new LogWorld(seed, bugs, keepsText) : new StoreWorld(seed, bugs, keepsText);
        }
    }

    /**
     * The result of a run.
     *
     * @param hash a hash of all events, equal for identical runs
     * @param counts the statistics of the run
     * @param failure the failure, or null if there was none; a {@link Violation} unless the code under test threw an
     *     exception
     * @param trace the events, one per line; empty unless the trace was requested
     */
    public record Verdict(
            long hash, Counts counts, @Nullable RuntimeException failure, List<String> trace) {
        /**
         * Returns whether the run ended without a failure.
         *
         * @return true if there was no failure
         */
        public boolean isGood() {
            return failure == null;
        }
    }

    /**
     * The statistics of a run.
     *
     * @param events the number of events that ran
     * @param grants the number of claims granted
     * @param faults the number of injected faults, excluding network faults
     * @param nanos the elapsed simulated time, in nanoseconds
     */
    public record Counts(long events, long grants, long faults, long nanos) {
        Counts plus(Counts other) {
            return new Counts(events + other.events, grants + other.grants, faults + other.faults, nanos + other.nanos);
        }
    }

    private final SimulatedBackendKind kind;
    private final long seed;
    private final Set<PlantedBug> bugs;

    /**
     * Creates a simulation of the kind that the seed selects, with no planted bugs.
     *
     * @param seed the seed
     */
    public Simulation(long seed) {
        this(Kind.of(seed), seed, EnumSet.noneOf(PlantedBug.class));
    }

    /**
     * Creates a simulation.
     *
     * @param kind the kind of backend
     * @param seed the seed
     * @param bugs the bugs to plant
     */
    public Simulation(SimulatedBackendKind kind, long seed, Set<PlantedBug> bugs) {
        this.kind = kind;
        this.seed = seed;
        this.bugs = bugs;
    }

    SimulatedBackendKind kind() {
        return kind;
    }

    /**
     * Runs the simulation.
     *
     * @return the result
     */
    public Verdict run() {
        return run(false);
    }

    /**
     * Runs the simulation and keeps its trace as text.
     *
     * @return the result, including the trace
     */
    public Verdict replay() {
        return run(true);
    }

    private Verdict run(boolean keepsText) {
        SimulatedWorld world = kind.open(seed, bugs, keepsText);
        RuntimeException failure = failureOf(world::run);
        Counts counts = new Counts(
                world.timeline().done(),
                world.holds().grants(),
                world.faults(),
                world.timeline().now());
        return new Verdict(world.trace().hash(), counts, failure, world.trace().lines());
    }

    private static @Nullable RuntimeException failureOf(Runnable run) {
        try {
            run.run();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    /**
     * Reruns the simulation and returns a report for diagnosing a failure.
     *
     * @return the seed, the scenario, the last events, the failure, and how to see the whole trace
     */
    public String report() {
        Verdict verdict = replay();
        List<String> trace = verdict.trace();
        StringBuilder out = new StringBuilder(4096);
        out.append("world=").append(kind).append(" seed=").append(seed);
        out.append(" bugs=")
                .append(bugs)
                .append(" hash=")
                .append(verdict.hash())
                .append('\n');
        out.append(trace.isEmpty() ? "" : trace.get(0)).append("\n...\n");
        trace.subList(Math.max(0, trace.size() - LAST_LINES), trace.size())
                .forEach(line -> out.append(line).append('\n'));
        RuntimeException failure = verdict.failure();
        if (failure instanceof Violation violation) {
            out.append(violation.checker()).append(": ").append(violation.getMessage());
        } else {
            out.append(failure == null ? "Nothing is wrong." : failure.toString());
        }
        return out.append("\nThe whole trace: ").append(replayCommand()).toString();
    }

    /**
     * Returns the command that reproduces the full trace.
     *
     * @return a command to run in the root of the repository
     */
    public String replayCommand() {
        String command = "./mvnw -q -Dfast -pl " + kind.module() + " -am test -Dtest=" + kind.replayTest()
                + " -Dlocker.sim.seed=" + seed + " -Dlocker.sim.world=" + kind;
        String names = bugs.stream().map(PlantedBug::name).collect(Collectors.joining(","));
        return names.isEmpty() ? command : command + " -Dlocker.sim.bugs=" + names;
    }
}
