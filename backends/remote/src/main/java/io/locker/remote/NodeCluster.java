package io.locker.remote;

import io.grpc.Metadata;
import io.grpc.Status;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.HostPort;
import io.locker.wire.GrpcMetadataKeys;
import java.util.Objects;

/**
 * What a node reports about its cluster.
 *
 * @param id the cluster's id; empty if the node has none
 * @param leaderHasId whether the node follows a leader that presents this id
 */
record NodeCluster(String id, boolean leaderHasId) {
    static final NodeCluster UNKNOWN = new NodeCluster("", false);

    /** Reads the trailers of a node's refusal. */
    static NodeCluster of(Throwable refusal) {
        Metadata trailers = Status.trailersFromThrowable(refusal);
        return trailers == null
                ? UNKNOWN
                : new NodeCluster(
                        Objects.requireNonNullElse(trailers.get(GrpcMetadataKeys.CLUSTER_ID), ""),
                        trailers.containsKey(GrpcMetadataKeys.LEADER_HAS_ID));
    }

    /** Returns whether a node with the given id, which may be empty, cannot be this node's leader. */
    boolean excludes(String leaderId) {
        return leaderId.isEmpty() ? leaderHasId : !id.isEmpty() && !id.equals(leaderId);
    }

    /** Returns the exception for a node that this one {@linkplain #excludes excludes}. */
    BackendUnavailableException ledElsewhere(HostPort node, String otherId) {
        return new BackendUnavailableException(
                "The name of a node leads to another cluster; list all nodes in the address, by names that are"
                        + " unambiguous on this machine. address=" + node + " clusterId=" + id + " otherClusterId="
                        + (otherId.isEmpty() ? "?" : otherId),
                null);
    }
}
