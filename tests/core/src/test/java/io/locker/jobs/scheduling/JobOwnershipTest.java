package io.locker.jobs.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.jobs.LockJob;
import io.locker.memory.MemoryLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of two applications with a job of the same name, only the first starts. */
final class JobOwnershipTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(10));
    private static final LockName LOCK = new LockName("cleanup~application");

    private final String address = "memory:" + UUID.randomUUID();
    private final List<Locker> clients = new ArrayList<>();

    @AfterEach
    void close() {
        clients.forEach(Locker::close);
    }

    private Locker client() {
        clients.add(Locker.open(address, PATIENT));
        return clients.getLast();
    }

    private static JobOwnership start(Locker client, String name, String mainClass) {
        JobOwnership ownership = new JobOwnership(new ApplicationId(name, mainClass));
        ownership.claim(LockJob.of(client.job("cleanup")));
        return ownership;
    }

    @ParameterizedTest
    @CsvSource({"billing, App, shipping, App, billing", "'', Billing, '', Shipping, Billing", "'', A, b, B, A"})
    void aSecondApplicationIsRefused(String first, String firstClass, String second, String secondClass, String other) {
        start(client(), first, firstClass);

        assertThatIllegalStateException()
                .isThrownBy(() -> start(client(), second, secondClass))
                .withMessageContainingAll("name=cleanup", "other=" + other, "locker.application");
        assertThat(client().lock(LOCK.value()).inspect().holders()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"shop, Old, shop, New", "'', App, '', App", "'', App, shop, App", "'', Old, Old, New", "'', '', a, A"})
    void aRollingDeployGoesOn(String old, String oldClass, String next, String nextClass) {
        JobOwnership first = start(client(), old, oldClass);
        start(client(), next, nextClass);
        first.release().join();
        start(client(), next, nextClass);

        assertThat(client().lock(LOCK.value()).inspect().holders()).hasSize(2);
    }

    @Test
    void theJobIsFreeWhenItsApplicationHasStopped() {
        start(client(), "billing", "").release().join();
        start(client(), "shipping", "");

        assertThatIllegalStateException().isThrownBy(() -> start(client(), "billing", ""));
    }

    @Test
    void theJobIsFreeALeaseAfterItsApplicationHasDied() {
        Locker dying = Locker.open(address, PATIENT.withLease(Duration.ofSeconds(2)));
        start(dying, "billing", "");
        dying.abandon();
        Locker next = client();
        Await.until("the lease has expired", () -> {
            LockStatus status = next.statusOf(List.of(LOCK)).getFirst();
            return status.info().holders().stream().allMatch(holder -> status.liveness(holder) == Liveness.DEAD);
        });

        start(next, "shipping", "");
    }

    @Test
    void onALogTheStartWaitsToSeeThatTheOtherHasDied() {
        MemoryLog log = MemoryLog.withoutTime(TimeSource.system());
        Locker dying = Locker.using(log.open(), PATIENT.withLease(Duration.ofSeconds(2)));
        start(dying, "billing", "");
        dying.abandon();
        clients.add(Locker.using(log.open(), PATIENT));

        start(clients.getLast(), "shipping", "");
    }

    @Test
    void aLostClaimIsTakenAgain() {
        start(client(), "billing", "");
        Locker other = client();
        other.lock(LOCK.value()).breakHolds("a test");

        Await.until(
                "the claim is back", () -> !other.lock(LOCK.value()).inspect().isFree());
        assertThatIllegalStateException().isThrownBy(() -> start(other, "shipping", ""));
    }
}
