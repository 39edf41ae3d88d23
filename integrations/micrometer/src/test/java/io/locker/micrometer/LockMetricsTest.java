package io.locker.micrometer;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Candidate;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LockMetricsTest {
    @AutoClose
    private final TestLocker locks = new TestLocker();

    private final Locker locker = locks.locker();
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private double gauge(String name) {
        return registry.get(name).tag("lock", "orders/{id}").gauge().value();
    }

    @Test
    void metersFollowClaimsAndNeverShowTheKey() throws Exception {
        // region metrics
        locker.addObserver(new LockMetrics(registry));
        AcquireOptions orders = AcquireOptions.defaults().nameTemplate("orders/{id}");
        Hold hold = locker.lock("orders/42").acquire(orders);
        // endregion
        DistributedLock lock = locker.lock("orders/42");
        assertThat(lock.tryAcquire(orders)).isEmpty();
        CompletableFuture<Hold> next = lock.acquireAsync(orders);
        Await.until("one holds, one waits", () -> gauge("locker.held") == 1 && gauge("locker.waiting") == 1);
        locks.advance(ofMinutes(1));
        hold.close();
        Await.get(next);
        Counter losses = registry.get("locker.lost").tag("reason", "broken").counter();
        locks.breakLock("orders/42");

        Await.until("the loss is counted", () -> losses.count() == 1);
        assertThat(List.of(gauge("locker.held"), gauge("locker.waiting"))).containsOnly(0.0);
        assertThat(registry.get("locker.acquire.duration")
                        .tag("outcome", "busy")
                        .timer()
                        .count())
                .isOne();
        assertThat(registry.get("locker.acquire.duration")
                        .tag("outcome", "acquired")
                        .timer()
                        .totalTime(TimeUnit.MINUTES))
                .isGreaterThanOrEqualTo(1);
        assertThat(registry.get("locker.hold.duration")
                        .tag("outcome", "released")
                        .timer()
                        .totalTime(TimeUnit.MINUTES))
                .isGreaterThanOrEqualTo(1);
        assertThat(registry.getMeters())
                .noneMatch(meter -> meter.getId().toString().contains("42"));
    }

    @Test
    void endedTransactionsAreCountedFromZero() {
        LockMetrics metrics = new LockMetrics(registry);
        metrics.claimed("outbox", LockMode.EXCLUSIVE);
        assertThat(registry.get("locker.guard.ended.transactions").counter().count())
                .isZero();

        metrics.frozenTransactionEnded();

        assertThat(registry.get("locker.guard.ended.transactions").counter().count())
                .isOne();
    }

    @Test
    void keysInTemplatesCannotFloodTheRegistry() {
        LockMetrics metrics = new LockMetrics(registry);
        for (int key = 0; key < 250; key++) {
            metrics.claimed("orders/" + key, LockMode.EXCLUSIVE);
        }
        assertThat(registry.get("locker.waiting").tag("lock", "other").gauge().value())
                .isEqualTo(50);
    }

    private double leading() {
        return registry.find("locker.election.leading").tag("lock", "outbox").gauges().stream()
                .mapToDouble(gauge -> gauge.value())
                .findFirst()
                .orElse(-1);
    }

    @Test
    void theGaugeFollowsACandidateThatJoinedEarlier() {
        Candidate candidate = locker.election("outbox").join("one");
        locks.giveLead("outbox");

        locker.addObserver(new LockMetrics(registry));

        Await.until("it leads", () -> leading() == 1);
        locks.takeLead("outbox");
        Await.until("it waits", () -> leading() == 0);
        candidate.close();
        Await.until("it has left", () -> Double.isNaN(leading()));
        assertThat(registry.get("locker.election.failed.leads").counter().count())
                .isZero();
    }

    @Test
    void eachFailedLeadIsCountedOnce() {
        locker.addObserver(new LockMetrics(registry));
        locker.election("outbox").join("one", lead -> {
            if (locker.candidates().get(0).leads() <= 2) {
                throw new IllegalStateException("planted");
            }
            lead.awaitEnd();
        });

        Await.until("the third lead lasts", () -> locker.candidates().get(0).leads() == 3 && leading() == 1);
        Counter failed = registry.get("locker.election.failed.leads").counter();
        Await.until("both failures are counted", () -> failed.count() >= 2);
        assertThat(failed.count()).isEqualTo(2);
    }
}
