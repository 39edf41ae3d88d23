package io.locker.micrometer;

import static io.locker.testsupport.manual.ManualTable.code;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.DistributedJob;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.testkit.Await;
import io.locker.testsupport.manual.ManualTable;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The manual's table of a client's meters. */
final class ManualTablesTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void theMetersAreThoseInTheRegistry() throws Exception {
        LockMetrics metrics = new LockMetrics(registry);
        metrics.claimed("orders/{id}", LockMode.EXCLUSIVE);
        metrics.joined(LockName.encode("leader"));
        watchAFailedAndPausedJob();

        Map<String, Meter.Id> meters = new TreeMap<>();
        registry.forEachMeter(meter -> meters.put(meter.getId().getName(), meter.getId()));
        ManualTable table = ManualTable.inSettings("metrics of a client", "Meter", "Kind", "Tags", "Meaning");
        meters.forEach((name, id) -> table.row(
                code(name),
                id.getType().name().toLowerCase(Locale.ROOT),
                id.getTags().stream().map(Tag::getKey).map(ManualTable::code).collect(joining(", "))));
        table.check();
    }

    /** Only such a job has all gauges. */
    private void watchAFailedAndPausedJob() throws InterruptedException {
        try (Locker locker = Locker.open("memory:")) {
            DistributedJob job = locker.job("report");
            assertThatThrownBy(() -> job.runNow(hold -> {
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
            job.pause();
            new JobMetrics(registry).watch(job);
            Gauge paused = registry.get("locker.job.paused").gauge();
            Await.until("the job has been read", () -> paused.value() == 1);
        }
    }
}
