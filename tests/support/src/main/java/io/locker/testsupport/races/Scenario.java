package io.locker.testsupport.races;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One cell of the matrix: an operation, an ending, and a kind of backend.
 *
 * <p>The seed also selects a variant, such as a blocking or an asynchronous call. The clients share a clock that the
 * test advances, so a slow machine cannot fail a check.
 */
public final class Scenario {
    final Operation operation;
    final Ending ending;
    final BackendKind backend;

    private Scenario(Operation operation, Ending ending, BackendKind backend) {
        this.operation = operation;
        this.ending = ending;
        this.backend = backend;
    }

    /** Returns the whole matrix. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            for (Ending ending : Ending.values()) {
                for (BackendKind backend : BackendKind.values()) {
                    all.add(new Scenario(operation, ending, backend));
                }
            }
        }
        return all;
    }

    /**
     * Runs one race on new clients, and throws an {@link AssertionError} with the seed if the checker finds a fault.
     */
    public void run(long seed, Interleaver interleaver) {
        Throwable fault = new RaceSupervisor(interleaver).run(this, seed);
        if (fault != null) {
            throw new AssertionError(
                    "A race has failed. scenario=" + this + " seed=" + seed + " fault=" + fault.getMessage(), fault);
        }
    }

    /** Returns a name such as {@code upgrade/close/store}. */
    @Override
    public String toString() {
        return (operation + "/" + ending + "/" + backend)
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }
}
