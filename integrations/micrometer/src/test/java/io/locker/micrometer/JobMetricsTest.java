package io.locker.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class JobMetricsTest {
    private final MockClock clock = new MockClock();
    private final MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);

    private void awaitState(String state, Double value) {
        Gauge gauge = registry.get("locker.job.state")
                .tags("lock", "report", "state", state)
                .gauge();
        Await.until(state + " is " + value, () -> {
            clock.addSeconds(5);
            return value.equals(gauge.value());
        });
    }

    @Test
    void theGaugesFollowTheRecordedState() throws InterruptedException {
        try (Locker locker = Locker.open("memory:" + UUID.randomUUID())) {
            DistributedJob job = locker.job("report");
            new JobMetrics(registry).watch(job);
            awaitState("unknown", 1.0);

            assertThatThrownBy(() -> job.runNow(hold -> {
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
            awaitState("failed", 1.0);
            assertThat(registry.get("locker.job.failure").gauge().getId().getTag("exception"))
                    .isEqualTo("java.lang.ArithmeticException");

            job.runNow(Hold::check);
            awaitState("failed", 0.0);
            assertThat(registry.find("locker.job.failure").gauges()).isEmpty();
            assertThat(registry.get("locker.job.success.age").gauge().value()).isBetween(0.0, 600.0);
        }
        awaitState("failed", Double.NaN);
    }

    @Test
    void aDeadRunShowsHoweverManyRunsFollowIt() throws InterruptedException {
        try (Locker locker = Locker.open("memory:" + UUID.randomUUID())) {
            DistributedJob job = locker.job("report");
            new JobMetrics(registry).watch(job);
            awaitState("unknown", 1.0);
            Gauge age = registry.get("locker.job.died.age").gauge();
            assertThat(age.value()).isNaN();

            try (Hold hold = locker.lock("report~runs").acquire()) {
                hold.attach("locker runs/1 report\nstarted 0 90000 1 killed", Duration.ofHours(1));
            }
            for (int run = 0; run < 25; run++) {
                job.runNow(Hold::check);
            }
            awaitState("succeeded", 1.0);

            assertThat(age.value()).isBetween(90.0, 900.0);
        }
    }

    @Test
    void theGaugesShowMissedTicksAndWhoPausedTheJob() throws InterruptedException {
        try (Locker locker = Locker.open(
                "memory:" + UUID.randomUUID(), LockerOptions.defaults().withHolder("ann"))) {
            DistributedJob job = locker.job("report");
            try (Hold hold = locker.lock("report~schedule").acquire()) {
                hold.attach("locker schedule/1 report\nclock 9000 0\ntick 1000 1000", Duration.ofHours(1));
            }
            job.pause();
            new JobMetrics(registry).watch(job);
            awaitState("unknown", 1.0);

            assertThat(registry.get("locker.job.missed").gauge().value()).isOne();
            assertThat(registry.get("locker.job.missed.age").gauge().value()).isBetween(7.0, 600.0);
            assertThat(registry.get("locker.job.paused").gauge().value()).isOne();
            assertThat(registry.get("locker.job.pause.start")
                            .tag("by", "ann")
                            .gauge()
                            .value())
                    .isPositive();
        }
    }
}
