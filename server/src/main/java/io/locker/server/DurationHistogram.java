package io.locker.server;

import io.locker.server.http.PrometheusText;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;

/** Counts durations in fixed buckets, as a histogram of Prometheus. Safe for any thread; never blocks. */
final class DurationHistogram {
    private final double[] bounds;
    private final AtomicLongArray counts;
    private final DoubleAdder sum = new DoubleAdder();

    /** Creates a histogram with the given upper bucket bounds, in seconds and in ascending order. */
    DurationHistogram(double... bounds) {
        this.bounds = bounds.clone();
        counts = new AtomicLongArray(bounds.length + 1);
    }

    void record(long nanos) {
        double seconds = nanos / 1e9;
        int bucket = 0;
        while (bucket < bounds.length && seconds > bounds[bucket]) {
            bucket++;
        }
        sum.add(seconds);
        counts.incrementAndGet(bucket);
    }

    void write(PrometheusText out, String name, String help) {
        out.header(name, "histogram", help);
        long total = 0;
        for (int i = 0; i < counts.length(); i++) {
            total += counts.get(i);
            out.sample(
                    name + "_bucket{le=\"" + (i < bounds.length ? Double.toString(bounds[i]) : "+Inf") + "\"}", total);
        }
        out.sample(name + "_sum", sum.sum());
        out.sample(name + "_count", total);
    }
}
