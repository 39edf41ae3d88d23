package io.locker.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Guarantee;
import io.locker.testkit.Await;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The trial with two clients, and the forms of the report. */
final class DoctorTest {
    private final Checkup checkup = new Checkup(Clock.systemUTC());

    @Test
    void aTrialLeavesNoLock() throws InterruptedException {
        try (Locker first = Locker.open("memory:doctor");
                Locker second = Locker.open("memory:doctor")) {
            LockTrial trial = new LockTrial("scratch", checkup);
            trial.measureAcquire(first);
            trial.measureHandOver(first, second);

            assertThat(checkup.results())
                    .hasSize(2)
                    .allMatch(result ->
                            result.status() == Status.SOUND && result.detail().contains(" median="));
            Await.until("no lock is left", () -> first.names("", "", 1).isEmpty());
        }
    }

    @Test
    void clientsThatReachDifferentStoresAreFound() throws InterruptedException {
        try (Locker first = Locker.open("memory:");
                Locker second = Locker.open("memory:")) {
            new LockTrial("scratch", checkup).measureHandOver(first, second);
        }

        assertThat(checkup.results()).extracting(Result::weakens).containsExactly(Optional.of(Guarantee.LINEARIZABLE));
    }

    @Test
    void aFindingHasItsGuaranteeAndFixButNoPassword() {
        String address = "redis://:secret@cache";
        checkup.notChecked(Check.CLOCK, "No\u001b answer.");
        assertThat(new DoctorReport("redis://cache", address, checkup.results(), 0).exitCode())
                .isZero();
        checkup.finding(Check.WAKE_UPS, "Lost at " + address, Guarantee.PROMPT_WAKE_UP, "Connect directly.");

        DoctorReport report = new DoctorReport("redis://cache", address, checkup.results(), 0);

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.lines())
                .containsExactly(
                        "FINDING      wake-ups     Lost at redis://***",
                        "                          Weakens: a waiter learns of a change at once",
                        "                          Fix: Connect directly.",
                        "not checked  clock        No? answer.",
                        "",
                        "findings=1 notChecked=1 address=redis://cache");
        assertThat(report.json().replace('"', '\''))
                .isEqualTo("{'address':'redis://cache','findings':1,'notChecked':1,'results':[{'check':'wake-ups',"
                        + "'status':'finding','detail':'Lost at redis://***','weakens':'prompt-wake-up',"
                        + "'fix':'Connect directly.'},{'check':'clock','status':'not-checked',"
                        + "'detail':'No\\u001b answer.'}]}");
    }
}
