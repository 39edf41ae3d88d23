package io.locker.server.grpc;

import io.grpc.ForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.locker.server.engine.NodeAdministration;
import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.ForeignCallLog;
import io.locker.spi.TimeSource;
import io.locker.wire.GrpcMetadataKeys;

/** Adds the cluster's id to the trailers of each call, and refuses a call that is meant for another cluster. */
final class ClusterIdInterceptor implements ServerInterceptor {
    private final NodeAdministration node;
    private final ForeignCallLog refusals = new ForeignCallLog(TimeSource.system());

    ClusterIdInterceptor(NodeAdministration node) {
        this.node = node;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ServerCall<Q, A> identified = new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                addId(trailers);
                super.close(status, trailers);
            }
        };
        String expected = headers.get(GrpcMetadataKeys.CLUSTER_ID);
        if (expected == null || !node.clusterId().isForeign(expected)) {
            return next.startCall(identified, headers);
        }
        String caller = String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        Metadata trailers = new Metadata();
        trailers.put(GrpcMetadataKeys.LEADER, "");
        identified.close(
                Status.UNAVAILABLE.withDescription(
                        refusals.refused(node.clusterId().id(), expected, caller)),
                trailers);
        return new ServerCall.Listener<>() {};
    }

    private void addId(Metadata trailers) {
        ClusterIdStatus cluster = node.clusterId();
        if (!cluster.id().isEmpty()) {
            trailers.put(GrpcMetadataKeys.CLUSTER_ID, cluster.id());
        }
        if (cluster.leaderHasId()) {
            trailers.put(GrpcMetadataKeys.LEADER_HAS_ID, "true");
        }
    }
}
