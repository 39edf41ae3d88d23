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
