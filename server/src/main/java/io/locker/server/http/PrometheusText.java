package io.locker.server.http;

/**
 * A builder of metrics in the Prometheus text format. Names, labels and help texts are not escaped.
 *
 * <p>No metric has a label for each lock, which would be unbounded and would reveal names.
 */
public final class PrometheusText {
    private final StringBuilder out = new StringBuilder();

    /** Creates an empty builder. */
    public PrometheusText() {}

    /**
     * Adds a gauge without labels.
     *
     * @param name its name
     * @param help its help text
     * @param value its value
     */
    public void gauge(String name, String help, Number value) {
        header(name, "gauge", help);
        sample(name, value);
    }

    /**
     * Adds a counter without labels.
     *
     * @param name its name
     * @param help its help text
     * @param value its value
     */
    public void counter(String name, String help, long value) {
        header(name, "counter", help);
        sample(name, value);
    }

    /**
     * Adds the header of a metric, which must precede its samples.
     *
     * @param name its name
     * @param type its type, such as {@code histogram}
     * @param help its help text
     */
    public void header(String name, String type, String help) {
        out.append("# HELP ").append(name).append(' ').append(help).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /**
     * Adds a sample.
     *
     * @param series the name, with its labels
     * @param value its value
     */
    public void sample(String series, Number value) {
        out.append(series).append(' ').append(value).append('\n');
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
