package io.locker.server.http;

import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.ServerEngine;
import io.locker.spi.TimeSource;
import java.util.function.Supplier;

/**
 * The node behind an HTTP front.
 *
 * @param admission decides who comes in. Requests that it sends to {@linkplain Object#equals equal} acceptors share a
 *     line
 * @param engine says how the node stands and which locks are kept; commands go through the admission
 * @param metrics further metrics in the text format of Prometheus, each line with its end; empty for none
 * @param time the monotonic clock
 * @param grpcPort where the same node is reached by gRPC, for those who came to the wrong port; 0 if it is not
 */
public record HttpEndpointContext(
        ClientAuthenticator admission, ServerEngine engine, Supplier<String> metrics, TimeSource time, int grpcPort) {}
