package io.locker.testsupport.sim;

import io.locker.testsupport.sim.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * A range of seeds, each of which defines one simulated world, to be run on all processors.
 *
 * @param first the first seed
 * @param count the number of seeds
 * @param worlds a function that creates the simulation for a seed
 */
public record SimulationBatch(long first, long count, LongFunction<Simulation> worlds) {
    private static final double NANOS = 1e9;

    /**
     * Creates a batch of worlds that need no server.
     *
     * @param first the first seed
     * @param count the number of seeds
     */
    public SimulationBatch(long first, long count) {
        this(first, count, Simulation::new);
    }

    /**
     * The combined result of a batch.
     *
     * @param seeds the number of worlds that ran
     * @param counts the combined statistics of all runs
     * @param hash a hash of all events, equal for identical runs regardless of their order
     * @param bad the seeds of the failed runs, in order
     */
    public record Tally(long seeds, Simulation.Counts counts, long hash, List<Long> bad) {
        private static final Tally NOTHING = new Tally(0, new Simulation.Counts(0, 0, 0, 0), 0, List.of());

        private static Tally of(long seed, Simulation simulation) {
            Simulation.Verdict verdict = simulation.run();
            long hash = SeededRandom.mix(verdict.hash() + SeededRandom.mix(seed));
            return new Tally(1, verdict.counts(), hash, verdict.isGood() ? List.of() : List.of(seed));
        }

        private Tally plus(Tally other) {
            List<Long> both = LongStream.concat(
                            bad.stream().mapToLong(Long::longValue),
                            other.bad.stream().mapToLong(Long::longValue))
                    .boxed()
                    .toList();
            return new Tally(seeds + other.seeds, counts.plus(other.counts), hash + other.hash, both);
        }

        /**
         * Returns a one-line summary of the batch.
         *
         * @param elapsed the running time of the batch
         * @return one line
         */
        public String summary(Duration elapsed) {
            double days = counts.nanos() / NANOS / Duration.ofDays(1).toSeconds();
            return String.format(
                    Locale.ROOT,
                    "seeds=%d simulatedDays=%.2f events=%d faults=%d grants=%d seconds=%.0f seedsPerSecond=%.0f bad=%d",
                    seeds,
                    days,
                    counts.events(),
                    counts.faults(),
                    counts.grants(),
                    elapsed.toNanos() / NANOS,
                    seeds * NANOS / elapsed.toNanos(),
                    bad.size());
        }
    }

    /**
     * Runs all seeds of this batch.
     *
     * @return the combined result
     */
    public Tally run() {
        return LongStream.range(first, first + count)
                .parallel()
                .mapToObj(seed -> Tally.of(seed, worlds.apply(seed)))
                .reduce(Tally.NOTHING, Tally::plus);
    }
}
