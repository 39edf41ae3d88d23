package io.locker.testsupport.programs;

import io.locker.testsupport.Repetitions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs the programs of consecutive seeds on one backend, and shrinks the first one that fails. */
final class Campaign {
    private static final String SEED = "locker.programs.seed";
    private static final String SECONDS = "locker.programs.seconds";

    /** How long a run may make no progress. A correct one pauses for a few polls at most. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The same while shrinking. A slow run can then pass for a hang, so the result is checked with full patience. */
    private static final Duration IMPATIENCE = Duration.ofMillis(1_200);

    private static final Duration SHRINKING = Duration.ofSeconds(90);

    /** How long a smaller program is repeated, because it fails only in some orders of its threads. */
    private static final Duration TRIAL = Duration.ofMillis(500);

    private static final Duration CONFIRMATION = Duration.ofSeconds(10);
    private static final int MIN_RUNS = 3;

    private final String label;
    private final Clients clients;
    private final Repertoire repertoire;

    Campaign(String label, Clients clients, Repertoire repertoire) {
        this.label = label;
        this.clients = clients;
        this.repertoire = repertoire;
    }

    /** Runs programs until the time is up. With a seed in the system properties, it repeats only that program. */
    void run() throws InterruptedException {
        Long onlySeed = Long.getLong(SEED);
        long firstSeed = onlySeed != null ? onlySeed : Repetitions.firstSeed();
        BooleanSupplier hasTime = within(Duration.ofSeconds(Long.getLong(SECONDS, Repetitions.of(10, 10, 30))));
        System.out.println("Generated programs begin. test=" + label + " firstSeed=" + firstSeed);
        int runs = 0;
        while (runs < MIN_RUNS || hasTime.getAsBoolean()) {
            Program program = ProgramGenerator.generate(onlySeed != null ? onlySeed : firstSeed + runs, repertoire);
            runs++;
            Optional<Failure> failure = ProgramRun.run(program, clients, PATIENCE);
            if (failure.isPresent()) {
                throw report(failure.get(), runs);
            }
        }
        System.out.println("Generated programs passed. test=" + label + " runs=" + runs);
    }

    private AssertionError report(Failure original, int runs) throws InterruptedException {
        String headline = original.symptom().sentence() + " test=" + label + " runs=" + runs + " replay=-D" + SEED + "="
                + original.program().seed();
        System.out.println(headline + original.scene()); // in case the test's time ends during the shrinking
        Failure shrunk = Shrinker.shrink(
                original, program -> reproduce(program, original, TRIAL, IMPATIENCE), within(SHRINKING));
        Optional<Failure> confirmed = reproduce(shrunk.program(), original, CONFIRMATION, PATIENCE);
        Failure shown = confirmed.orElse(original);
        return new AssertionError(
                headline + " shrunk=" + confirmed.isPresent() + "\nThe program:\n" + shown.program()
                        + "\nIts state at the failure:" + shown.scene(),
                shown.cause());
    }

    private Optional<Failure> reproduce(Program program, Failure original, Duration during, Duration patience)
            throws InterruptedException {
        BooleanSupplier hasTime = within(during);
        Optional<Failure> failure;
        do {
            failure = ProgramRun.run(program, clients, patience).filter(original::isLike);
        } while (failure.isEmpty() && hasTime.getAsBoolean());
        return failure;
    }

    private static BooleanSupplier within(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - end < 0;
    }
}
