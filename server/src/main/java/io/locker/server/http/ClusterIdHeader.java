package io.locker.server.http;

import io.locker.server.engine.NodeAdministration;
import io.locker.server.http.request.Problem;
import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.ForeignCallLog;
import io.locker.spi.TimeSource;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;

/**
 * The header that has the node's cluster in a response, and in a request the cluster for which it is meant.
 *
 * <p>Every response except an event stream has the header.
 */
final class ClusterIdHeader {
    static final String NAME = "Locker-Cluster-Id";

    private final NodeAdministration node;
    private final ForeignCallLog refusals;

    ClusterIdHeader(NodeAdministration node, TimeSource time) {
        this.node = node;
        refusals = new ForeignCallLog(time);
    }

    /** Throws {@link Problem.Refused} if a request is meant for another cluster. */
    void check(HttpHeaders request, Channel caller) {
        ClusterIdStatus own = node.clusterId();
        String expected = request.get(NAME, "");
        if (own.isForeign(expected)) {
            String message = refusals.refused(own.id(), expected, String.valueOf(caller.remoteAddress()));
            throw Problem.of(421, "other-cluster", message, true).refused();
        }
    }

    ClusterIdStatus status() {
        return node.clusterId();
    }

    /** Sets the header, if the id is known. */
    static void set(HttpHeaders headers, ClusterIdStatus cluster) {
        if (!cluster.id().isEmpty()) {
            headers.set(NAME, cluster.id());
        }
    }
}
