package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.cluster.Deployment;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/** A way in which a backend can forget grants. */
sealed interface Fault permits RedisFault, DatabaseFault {
    /** A library that meets a fault, and what it appends to the address. */
    record Library(String label, Competitor competitor, String parameters) {
        /** Locker without its pause shows that the faults can cause overlaps, and that the trial finds them. */
        static List<Library> lockerWithAndWithoutPause(Competitor locker, String namespaceParameter) {
            return List.of(
                    new Library("Locker", locker, ""),
                    new Library(
                            "Locker, `maxGrantPause=0`", locker, "?" + namespaceParameter + "=eager&maxGrantPause=0"));
        }
    }

    String name();

    default String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the libraries, of which Locker with its defaults is the first. */
    List<Library> libraries();

    /** Returns how long a holder works before it asks again whether its hold is valid. */
    Duration step();

    Deployment deploy();

    /**
     * Returns when a new process or a promoted replica is the primary.
     *
     * @param servers those of {@link #deploy}
     * @param duringLag what to do while a replica is made to lag
     */
    void inject(Deployment servers, Runnable duringLag);

    /** Waits for a condition whose check is too costly to repeat at once. */
    static void await(String what, BooleanSupplier condition) {
        Await.until(Duration.ofMinutes(2), what, () -> {
            Await.letPass(Duration.ofMillis(200));
            return condition.getAsBoolean();
        });
    }
}
