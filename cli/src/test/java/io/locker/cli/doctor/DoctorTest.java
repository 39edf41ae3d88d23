package io.locker.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trial with two clients, and the forms of the report. */
final class DoctorTest extends HealthContract {
    private final Checkup checkup = new Checkup(Clock.systemUTC());

    @Test
    void theDoctorsTrialAcquiresLeaveNoLock() throws InterruptedException {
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
        assertThat(new DoctorReport("redis://cache", address, checkup, 0).exitCode())
                .isZero();
        checkup.finding(Check.WAKE_UPS, "Lost at " + address, Guarantee.PROMPT_WAKE_UP, "Connect directly.");

        DoctorReport report = new DoctorReport("redis://cache", address, checkup, 0);

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.lines())
                .startsWith(
                        "FINDING      wake-ups     Lost at redis://***",
                        "                          Weakens: a waiter learns of a change at once",
                        "                          Fix: Connect directly.",
                        "not checked  clock        No? answer.",
                        "",
                        "Can a lock be taken now?                      not checked: No lock was tried.")
                .hasSize(13)
                .endsWith("", "findings=1 notChecked=1 address=redis://cache");
        assertThat(report.json().replace('"', '\''))
                .startsWith("{'address':'redis://cache','findings':1,'notChecked':1,'results':[{'check':'wake-ups',"
                        + "'status':'finding','detail':'Lost at redis://***','weakens':'prompt-wake-up',"
                        + "'fix':'Connect directly.'},{'check':'clock','status':'not-checked',"
                        + "'detail':'No\\u001b answer.'}],'answers':[{'question':'lock-now','status':'not-checked',");
    }

    @Test
    @Plants(Question.ONE_STORE)
    void hostsThatGrantTheSameLockAreFound() {
        assertThat(tryHosts("memory:hosts", "memory:hosts")).containsExactly(Status.SOUND);
        assertThat(tryHosts("memory:hosts", "memory:others")).containsExactly(Status.FINDING);
    }

    private List<Status> tryHosts(String first, String second) {
        Checkup results = new Checkup(Clock.systemUTC());
        try (HostTrial trial = new HostTrial("scratch", results)) {
            trial.run(Map.of("a", first, "b", second), Locker::open);
        }
        observe(results);
        return results.results().stream().map(Result::status).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd://u:a,b@one:1,[::1]:2/a,b | //u:a,b@one:1/a,b //u:a,b@[::1]:2/a,b",
                "redis-sentinel://one,two#main  | //one#main //two#main",
                "file:///a,b                    | ''"
            })
    void splittingAnAddressByHostKeepsItsOtherParts(String address, String expected) {
        assertThat(HostTrial.split(BackendUri.parse(address)).values().stream()
                        .map(BackendUri::rest)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    @Tag("ci")
    @Plants(Question.LOCK_NOW)
    void aStoreThatCannotBeOpenedGrantsNoLock() throws InterruptedException {
        try (Locker locker = Locker.open("memory:")) {
            new LockTrial("scratch", checkup).measureAcquire(locker);
        }
        observe(checkup);

        Doctor doctor = new Doctor("postgresql://127.0.0.1:" + TestServers.freePort() + "/db");
        assertThat(doctor.run("scratch", true).exitCode()).isEqualTo(69);
        observe(doctor.checkup());
    }

    @Test
    void aSoundAnswerShowsAllItsObservationsAndItsLimits() {
        String address = "redis://:secret@cache";
        checkup.claim(Question.RESTART);
        checkup.notExamined(Question.RESTART, "The disk was not examined.");
        checkup.sound(Check.DURABILITY, "appendfsync is always.");
        checkup.sound(Check.DURABILITY, "Seen at " + address);

        DoctorReport report = new DoctorReport("redis://cache", address, checkup, 0);

        assertThat(report.lines())
                .containsSequence(
                        "Does it survive a restart?                    sound: appendfsync is always.",
                        "                                                     Seen at redis://***",
                        "                                                     The disk was not examined.");
        assertThat(report.json().replace('"', '\''))
                .contains("{'question':'restart','status':'sound','detail':'appendfsync is always. Seen at redis://***"
                        + " The disk was not examined.'}");
    }

    @Test
    @Tag("slow")
    void theRunThatCreatesAStoreAlsoExaminesIt() throws InterruptedException {
        try (TestServer server = TestServers.own(MongoLaunchConfig.STANDALONE)) {
            Doctor doctor = new Doctor(server.url());

            assertThat(doctor.run("scratch", true).json()).contains("races=", "freeBytes=");
            assertThat(doctor.checkup().answer(Question.DELETION).status()).isEqualTo(Status.SOUND);
        }
    }
}
