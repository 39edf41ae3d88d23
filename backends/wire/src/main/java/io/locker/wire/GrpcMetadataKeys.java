package io.locker.wire;

import io.grpc.Metadata;

/** The gRPC metadata keys of the protocol. */
public final class GrpcMetadataKeys {
    /** A trailer from a node that no longer serves: the likely leader, {@code host:port}; empty if unknown. */
    public static final Metadata.Key<String> LEADER =
            Metadata.Key.of("locker-leader", Metadata.ASCII_STRING_MARSHALLER);

    /** A request header with the client's credentials. */
    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * A request header with the time, in milliseconds, that the client will wait for a leader at a node that has none,
     * instead of being refused.
     */
    public static final Metadata.Key<String> PATIENCE =
            Metadata.Key.of("locker-patience-millis", Metadata.ASCII_STRING_MARSHALLER);

    private GrpcMetadataKeys() {}
}
