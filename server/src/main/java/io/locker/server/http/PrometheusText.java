package io.locker.server.http;

/**
 * A builder of metrics in the Prometheus text format. Names, labels and help texts are not escaped.
 *
 * <p>No metric has a label for each lock, which would be unbounded and would reveal names.
 *
 * <p>The node writes Prometheus's format itself, because a few metrics need no library.
 */
public final class PrometheusText {
    private final StringBuilder out = new StringBuilder();

    /** Adds a gauge without labels. */
    public void gauge(String name, String help, Number value) {
        header(name, "gauge", help);
        sample(name, value);
    }

    /** Adds a counter without labels. */
    public void counter(String name, String help, long value) {
        header(name, "counter", help);
        sample(name, value);
    }

    /** Adds the header of a metric of a type such as {@code histogram}, which must precede its samples. */
    public void header(String name, String type, String help) {
        out.append("# HELP ").append(name).append(' ').append(help).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /** Adds a sample of a series, which is a name with its labels. */
    public void sample(String series, Number value) {
        out.append(series).append(' ').append(value).append('\n');
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
