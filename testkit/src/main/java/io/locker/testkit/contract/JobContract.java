package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.DistributedJob;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.api.NotPermittedException;
import io.locker.jobs.LockJob;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A job runs once for a tick or in a period, and every client sees how its runs ended. */
abstract class JobContract extends ContractPart {
    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicInteger runs = new AtomicInteger();
    private final LockedAction<RuntimeException> work = hold -> runs.incrementAndGet();
    private @Nullable Client first;

    private LockJob jobOf(String holder) {
        return jobOf(fixture().client(holder));
    }

    private LockJob jobOf(Client client) {
        LockJob job = LockJob.of(client.locker().job(fixture().name()));
        fixture().requiresJobs(client);
        first = Objects.requireNonNullElse(first, client);
        return job;
    }

    private static Instant tick(long number) {
        return Instant.parse("2021-01-01T00:00:00Z").plus(HOUR.multipliedBy(number));
    }

    private static void fail(Hold hold) {
        throw new ArithmeticException("The job fails. name=" + hold.name());
    }

    /** The fixture then checks that the backend keeps nothing. */
    @AfterEach
    void forgetTheJob() throws InterruptedException {
        Client client = first;
        if (client != null) {
            try (Hold hold = take(client)) {
                hold.attach("", Duration.ZERO);
            }
            jobOf(client).forget();
        }
    }

    @Test
    @RunsOnEveryBackend
    void aTickStartsOnceEvenIfItsRunFails() throws Exception {
        DistributedJob alice = jobOf("alice");
        DistributedJob bob = jobOf("bob");

        assertThatThrownBy(() -> alice.runOnceFor(tick(0), JobContract::fail)).isInstanceOf(ArithmeticException.class);
        assertThat(bob.runOnceFor(tick(0), work)).isFalse();
        assertThat(bob.inspect().state()).isEqualTo(JobState.FAILED);
        assertThat(bob.runOnceFor(tick(1), tick(2), work)).isTrue();

        assertThat(runs).hasValue(1);
        assertThat(alice.inspect().runs())
                .extracting(run -> run.holder() + " " + run.failure().orElse("succeeded"))
                .containsExactly("bob succeeded", "alice java.lang.ArithmeticException");
    }

    @Test
    void aTickFarAheadSuppressesNoOther() throws Exception {
        DistributedJob job = jobOf("alice");
        job.runOnceFor(tick(0), tick(1), work);
        jobOf("ahead").runOnceFor(tick(9_000), tick(9_001), work);

        assertThat(job.runOnceFor(tick(1), tick(2), work)).isTrue();
        assertThat(job.runOnceFor(tick(0), tick(1), work)).isFalse();
    }

    @Test
    void racingClientsAndThreadsStartEachTickOnce() throws Exception {
        fixture().requiresManyWrites();
        LockJob alice = jobOf("alice");
        List<LockJob> racers = List.of(alice, alice, jobOf("bob"));
        for (int number = 1; number <= 5; number++) {
            Instant tick = tick(number);
            Await.get(CompletableFuture.allOf(racers.stream()
                    .map(job -> fixture().start(() -> job.runIf(job.onceFor(tick, tick), Optional::empty, work::run)))
                    .toArray(CompletableFuture<?>[]::new)));
            assertThat(runs).hasValue(number);
        }
    }

    @Test
    void aRunOutOfTurnExcludesATickButDoesNotUseItUp() throws Exception {
        LockJob bob = jobOf("bob");
        jobOf("alice").runNow(hold -> {
            assertThat(bob.inspect().state()).isEqualTo(JobState.RUNNING);
            assertThat(bob.runIf(bob.onceFor(tick(0), tick(1)), Optional::empty, work::run))
                    .isFalse();
        });

        assertThat(bob.runOnceFor(tick(0), hold -> hold.attach("checkpoint", Duration.ZERO)))
                .isTrue();
        assertThat(bob.runOnceFor(tick(0), work)).isFalse();
    }

    @Test
    void onlyASuccessCountsForItsPeriod() throws Exception {
        DistributedJob alice = jobOf("alice");

        assertThatThrownBy(() -> alice.runOncePer(HOUR, JobContract::fail)).isInstanceOf(ArithmeticException.class);
        assertThat(jobOf("bob").runOncePer(HOUR, work)).isTrue();
        assertThat(alice.runOncePer(HOUR, work)).isFalse();
        assertThat(runs).hasValue(1);
    }

    @Test
    void anIntervalBindsAllClients() throws Exception {
        for (LockJob job : List.of(jobOf("alice"), jobOf("bob"))) {
            job.runIf(job.every(HOUR, true), Optional::empty, work::run);
        }

        assertThat(runs).hasValue(1);
    }

    @Test
    void anIntervalFromAClockFarAheadStillEnds() throws Exception {
        LockJob job = jobOf("alice");
        try (Hold hold = take(fixture().client("ahead").lock(fixture().name() + "~interval"))) {
            hold.attach("locker interval/1 1 " + tick(9_000_000).toEpochMilli(), Duration.ofDays(3650));
        }

        Await.until("the job is due", job.every(Duration.ofMillis(50), false)::isDue);
    }

    @Test
    void aRunWhoseLockWasBrokenHasFailed() {
        DistributedJob job = jobOf("alice");
        DistributedLock lock = lockOf(fixture().client("operator"));

        assertThatThrownBy(() -> job.runNow(hold -> {
                    lock.breakHolds("stuck");
                    Await.loss(hold);
                }))
                .isInstanceOf(LockLostException.class);
        assertThat(job.inspect().runs().getFirst().failure()).contains(LockLostException.class.getName());
    }

    @Test
    void aDeadRunIsRecordedAndItsTickIsNotRepeated() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        DistributedJob bob = jobOf("bob");
        Client dead = fixture().client("dead", SHORT_LEASE);
        Hold hold = take(dead);
        jobOf(dead).onceFor(tick(0), tick(1)).claim();
        jobOf(dead).newRun(Optional::empty).recordStart(hold.token());

        dead.faults().cutOff();

        Await.until(
                "the next tick runs",
                () -> fixture().start(() -> bob.runOnceFor(tick(1), work)).join());
        assertThat(bob.runOnceFor(tick(0), work)).isFalse();
        assertThat(bob.inspect().runs())
                .extracting(JobInfo.Run::state)
                .containsExactly(JobState.SUCCEEDED, JobState.DIED);
        assertThat(hold.isValid()).isFalse();
    }

    @Test
    void aBackendWithoutValuesRefusesJobs() {
        fixture().requiresAbsenceOf(Capability.FIFO);
        fixture().requiresAbsenceOf(Capability.STORE_TIME);
        DistributedJob job = fixture().client("alice").locker().job(fixture().name());

        assertThatThrownBy(() -> job.runOnceFor(tick(0), work)).isInstanceOf(NotPermittedException.class);
        assertThatThrownBy(() -> job.runOncePer(HOUR, work)).isInstanceOf(NotPermittedException.class);
        assertThatThrownBy(() -> job.runNow(work)).hasMessageContaining("store a value");
        assertThat(runs).hasValue(0);
    }
}
