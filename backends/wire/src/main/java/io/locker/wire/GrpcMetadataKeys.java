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

    /** A trailer with the id of the node's cluster, and a request header with the id that the client expects. */
    public static final Metadata.Key<String> CLUSTER_ID =
            Metadata.Key.of("locker-cluster-id", Metadata.ASCII_STRING_MARSHALLER);

    /** A trailer that is present if the node follows a leader that presents the cluster's id. */
    public static final Metadata.Key<String> LEADER_HAS_ID =
            Metadata.Key.of("locker-leader-has-id", Metadata.ASCII_STRING_MARSHALLER);

    private GrpcMetadataKeys() {}
}
