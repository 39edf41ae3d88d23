package io.locker.server.http;

import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.ServerEngine;
import io.locker.spi.TimeSource;
import java.util.function.Supplier;

/**
 * The components of a node that an HTTP endpoint uses.
 *
 * @param admission the authenticator of clients. Requests for which it returns {@linkplain Object#equals equal}
 *     acceptors share a connection
 * @param engine the engine, which reports the node's status and which locks are kept; commands go through
 *     {@code admission}
 * @param metrics additional metrics in the Prometheus text format, with every line terminated; empty for none
 * @param time the monotonic clock
 * @param grpcPort the node's gRPC port, for clients that connect to the wrong port; 0 if there is none
 */
public record HttpEndpointContext(
        ClientAuthenticator admission, ServerEngine engine, Supplier<String> metrics, TimeSource time, int grpcPort) {}
