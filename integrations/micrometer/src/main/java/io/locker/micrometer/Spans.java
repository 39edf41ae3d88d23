package io.locker.micrometer;

import io.micrometer.observation.Observation;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import java.lang.reflect.Proxy;

/**
 * Keeps an observation out of traces, while its other handlers, such as the one that derives timers, still get it.
 * Micrometer has no way to hide an observation from one handler. Micrometer Tracing may be missing.
 */
final class Spans {
    private static final boolean HAS_TRACING = hasTracing();

    private Spans() {}

    private static boolean hasTracing() {
        try {
            Class.forName("io.micrometer.tracing.Span", false, Spans.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** Drops the span of an observation that has been started, and not yet stopped. */
    static void drop(Observation observation) {
        if (HAS_TRACING) {
            Tracing.drop(observation.getContext());
        }
    }

    /** Is loaded only if the library is present. */
    private static final class Tracing {
        static void drop(Observation.Context context) {
            TracingContext tracing = context.get(TracingContext.class);
            Span span = tracing == null ? null : tracing.getSpan();
            if (tracing != null && span != null) {
                span.abandon();
                // The bridge to OpenTelemetry ignores that call, and exports every span that is ended.
                tracing.setSpan(inertCopyOf(span));
            }
        }

        /** Keeps the span's context, which the handler of meters passes to the tracer. */
        private static Span inertCopyOf(Span span) {
            return (Span) Proxy.newProxyInstance(
                    Span.class.getClassLoader(),
                    new Class<?>[] {Span.class},
                    (proxy, method, arguments) ->
                            method.invoke(method.getName().equals("context") ? span : Span.NOOP, arguments));
        }
    }
}
