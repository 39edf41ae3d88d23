package io.locker.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.test.LockerExtension;
import io.locker.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LockerExtension.class)
class LockObservationsTest {
    private final List<Observation.Context> stopped = new CopyOnWriteArrayList<>();
    private final List<String> failed = new CopyOnWriteArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();

    @BeforeEach
    void observe(Locker locker) {
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onError(Observation.Context context) {
                failed.add(context.getName() + ": "
                        + Objects.requireNonNull(context.getError()).getMessage());
            }

            @Override
            public void onStop(Observation.Context context) {
                stopped.add(context);
            }
        });
        locker.addObserver(new LockObservations(registry));
    }

    /** Returns the spans so far. Events are reported in order, so a last claim shows that all have arrived. */
    private List<String> spans(Locker locker) throws InterruptedException {
        locker.lock("last").acquire().close();
        Await.until("the last hold has ended", () -> described().contains("locker.hold last released"));
        return described().stream().filter(span -> !span.contains(" last ")).toList();
    }

    private List<String> described() {
        return stopped.stream()
                .map(context -> context.getName() + " "
                        + Objects.requireNonNull(context.getHighCardinalityKeyValue("lock.name"))
                                .getValue() + " "
                        + Objects.requireNonNull(context.getLowCardinalityKeyValue("outcome"))
                                .getValue())
                .toList();
    }

    @Test
    void waitAndHoldAreChildrenOfTheCallersObservation(Locker locker) throws Exception {
        Observation request = Observation.start("request", registry);

        Await.get(request.scoped(() -> locker.lock("a").acquireAsync())).close();

        Await.until("both have ended", () -> stopped.size() == 2);
        assertThat(stopped).allMatch(context -> request.equals(context.getParentObservation()));
        assertThat(described()).containsExactly("locker.acquire a acquired", "locker.hold a released");
        assertThat(failed).isEmpty();
    }

    @Test
    void aTimeoutFailsItsSpanButABusyLockDoesNot(Locker locker) throws Exception {
        DistributedLock lock = locker.lock("a");
        Hold held = lock.acquire();

        assertThat(lock.tryAcquire()).isEmpty();
        assertThatThrownBy(() -> Await.get(lock.acquireAsync(AcquireOptions.within(Duration.ofMillis(1)))))
                .hasMessageContaining("name=a");

        assertThat(spans(locker)).contains("locker.acquire a busy", "locker.acquire a timeout");
        assertThat(failed).containsExactly("locker.acquire: The lock was not granted. outcome=timeout");
        held.close();
    }

    @Test
    void aLossFailsItsSpan(Locker locker) throws Exception {
        Hold hold = locker.lock("a").acquire(AcquireOptions.defaults().maxHold(Duration.ofMillis(500)));

        Await.until("the loss is reported", () -> described().contains("locker.hold a lost"));

        assertThat(failed).containsExactly("locker.hold: The hold was lost. reason=expired");
        hold.close();
    }

    @Test
    void neitherNamesNorFailuresAddTagsToTheTimersOfObservations(Locker locker) throws Exception {
        MeterRegistry meters = new SimpleMeterRegistry();
        registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        AcquireOptions briefly = AcquireOptions.within(Duration.ofMillis(1)).nameTemplate("orders/{id}");
        Hold held = locker.lock("orders/42").acquire();

        assertThatThrownBy(() -> Await.get(locker.lock("orders/42").acquireAsync(briefly)))
                .hasMessageContaining("name=orders/42");

        assertThat(spans(locker)).contains("locker.acquire orders/42 timeout");
        assertThat(meters.get("locker.acquire")
                        .tag("outcome", "timeout")
                        .timer()
                        .getId()
                        .getTags())
                .containsExactly(Tag.of("error", "none"), Tag.of("lock", "orders/{id}"), Tag.of("outcome", "timeout"));
        held.close();
    }
}
