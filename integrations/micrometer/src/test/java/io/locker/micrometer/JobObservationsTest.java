package io.locker.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.test.LockerExtension;
import io.locker.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.TracingAwareMeterObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What real tracers export of a job, and which timers Micrometer derives from it, set up as in Spring Boot. */
@ExtendWith(LockerExtension.class)
class JobObservationsTest {
    private static final String LAST = "locker.hold last released";

    private final List<String> spans = new CopyOnWriteArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();
    private final MeterRegistry meters = new SimpleMeterRegistry();

    private void observe(Locker locker, String library) {
        Tracer tracer = library.equals("Brave") ? brave() : openTelemetry();
        registry.observationConfig()
                .observationHandler(new DefaultTracingObservationHandler(tracer))
                .observationHandler(
                        new TracingAwareMeterObservationHandler<>(new DefaultMeterObservationHandler(meters), tracer));
        locker.addObserver(new LockObservations(registry));
    }

    private Tracer brave() {
        Tracing tracing = Tracing.newBuilder()
                .addSpanHandler(new SpanHandler() {
                    @Override
                    public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                        return spans.add(span.name() + " " + span.tag("lock.name") + " " + span.tag("outcome"));
                    }
                })
                .build();
        return new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
    }

    private Tracer openTelemetry() {
        SpanExporter exporter = new SpanExporter() {
            @Override
            public CompletableResultCode export(Collection<SpanData> ended) {
                ended.forEach(span -> spans.add(span.getName() + " "
                        + span.getAttributes().get(AttributeKey.stringKey("lock.name")) + " "
                        + span.getAttributes().get(AttributeKey.stringKey("outcome"))));
                return flush();
            }

            @Override
            public CompletableResultCode flush() {
                return CompletableResultCode.ofSuccess();
            }

            @Override
            public CompletableResultCode shutdown() {
                return flush();
            }
        };
        SdkTracerProvider provider = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                .build();
        return new OtelTracer(provider.get("test"), new OtelCurrentTraceContext(), event -> {});
    }

    /** Returns the spans so far. Events are reported in order, so a last claim shows that all have arrived. */
    private List<String> spans(Locker locker) throws InterruptedException {
        locker.lock("last").acquire().close();
        Await.until("the last hold has ended", () -> spans.contains(LAST));
        return spans.stream().filter(span -> !span.contains(" last ")).toList();
    }

    private static boolean run(Locker locker) throws Exception {
        Instant tick = Instant.now();
        return locker.job("report").runOnceFor(tick, tick.plusSeconds(60), hold -> {});
    }

    @ParameterizedTest
    @ValueSource(strings = {"Brave", "OpenTelemetry"})
    void aRunIsOneSpan(String library, Locker locker) throws Exception {
        observe(locker, library);

        Observation.start("task", registry)
                .scopedChecked(() -> assertThat(run(locker)).isTrue());

        assertThat(spans(locker)).containsExactly("locker.hold report released");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Brave", "OpenTelemetry"})
    void aJobThatDoesNotGetItsLockIsOneSpan(String library, Locker locker) throws Exception {
        Hold held = locker.lock("report").acquire();
        observe(locker, library);

        assertThat(locker.job("report").runOnceFor(Instant.now(), hold -> {})).isFalse();

        assertThat(spans(locker)).containsExactly("locker.acquire report busy");
        held.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Brave", "OpenTelemetry"})
    void eachClaimOfAJobHasTheTimersOfAnyOtherClaim(String library, Locker locker) throws Exception {
        MeterRegistry expected = new SimpleMeterRegistry();
        ObservationRegistry untraced = ObservationRegistry.create();
        untraced.observationConfig().observationHandler(new DefaultMeterObservationHandler(expected));
        LockObservations plain = new LockObservations(untraced);
        locker.addObserver((template, mode) -> plain.claimed(template, mode));
        observe(locker, library);

        assertThat(run(locker)).isTrue();
        assertThat(locker.job("report").pause()).isTrue();

        Await.until(
                "both observers have counted the same claims",
                () -> timers(meters).equals(timers(expected))
                        && timers(meters)
                                .keySet()
                                .containsAll(List.of(
                                        "locker.acquire unnamed acquired",
                                        "locker.hold unnamed released",
                                        "locker.acquire {job}~schedule acquired",
                                        "locker.hold {job}~schedule released")));
    }

    private static Map<String, Long> timers(MeterRegistry registry) {
        return Search.in(registry).timers().stream()
                .collect(Collectors.toMap(
                        timer -> timer.getId().getName() + " " + timer.getId().getTag("lock") + " "
                                + timer.getId().getTag("outcome"),
                        Timer::count));
    }
}
