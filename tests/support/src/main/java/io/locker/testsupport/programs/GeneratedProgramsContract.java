package io.locker.testsupport.programs;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.contract.LockSubject;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that generated programs end, exclude each other's holds, starve no caller, and leave no lock behind.
 *
 * <p>Each test runs for {@code -Dlocker.programs.seconds}. A failure shows a shrunk program and a seed, which
 * {@code -Dlocker.programs.seed} replays. The seed fixes the program, but not the order of its threads.
 *
 * <p>With the seed, the test repeats the original program until its time is up. The seed does not fix the partitions of
 * the names either, so a rare failure may need more seconds. The test injects no faults, and does not notice a lost
 * wake-up that a poll or a later release makes up for.
 *
 * <p>For a long run, choose the seconds for each backend and the first seed, and lift the build's time limits:
 *
 * <pre>{@code
 * ./mvnw -Dfast -pl tests/core -am test -Dtest=MemoryGeneratedProgramsTest \
 *     -Dlocker.programs.seconds=600 -Dlocker.sim.first=100000 \
 *     -Dtest.methodTimeout=1d -Dtest.hangSeconds=0 -Dtest.timeout=0
 * }</pre>
 */
@Tag("scales")
public abstract class GeneratedProgramsContract {

    /** Constructor for subclasses to call. */
    protected GeneratedProgramsContract() {}

    /**
     * Creates a backend for one test.
     *
     * @return the subject, closed after the test
     * @throws Exception if it cannot be created, which fails the test
     */
    protected abstract LockSubject newSubject() throws Exception;

    @Test
    final void everyCorrectProgramFinishes() throws Exception {
        try (LockSubject subject = newSubject()) {
            run(
                    getClass().getSimpleName(),
                    subject,
                    options -> subject.open(options).locker());
        }
    }

    static void run(String label, LockSubject subject, Function<LockerOptions, Locker> opener)
            throws InterruptedException {
        try (Clients clients = new Clients(opener)) {
            new Campaign(label, clients, Repertoire.of(clients.observer().capabilities(), subject)).run();
        }
    }
}
