package io.locker.server.grpc;

/**
 * The per-client limits of the gRPC endpoint, which protect other clients from overload.
 *
 * @param frameBytes the maximum size of a message; a larger one ends its stream
 * @param calls the number of pending calls at which the server stops reading a stream
 * @param unsentBytes the maximum amount of data buffered for a client that does not read; beyond it, the client is
 *     disconnected
 * @param streams the maximum number of concurrent streams of one connection
 */
public record EndpointLimits(int frameBytes, int calls, int unsentBytes, int streams) {
    private static final EndpointLimits DEFAULTS = new EndpointLimits(4 << 20, 10_000, 16 << 20, 100);

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if a limit is not positive
     */
    public EndpointLimits {
        if (frameBytes <= 0 || calls <= 0 || unsentBytes <= 0 || streams <= 0) {
            throw new IllegalArgumentException("The limits must be positive. frameBytes=" + frameBytes + " calls="
                    + calls + " unsentBytes=" + unsentBytes + " streams=" + streams);
        }
    }

    public static EndpointLimits defaults() {
        return DEFAULTS;
    }
}
