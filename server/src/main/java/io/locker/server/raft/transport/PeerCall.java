package io.locker.server.raft.transport;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;

/**
 * The envelope of a request from another node. The cluster id travels in a Protobuf field that SOFAJRaft's messages do
 * not define, so SOFAJRaft ignores it.
 *
 * @param clusterId the id of the caller's cluster; empty if the request has none
 * @param from the calling member; empty unless the request can change the log or the term
 * @param to the called member; empty in the same cases
 * @param fromLeader whether the caller acts as the leader
 */
public record PeerCall(String clusterId, PeerId from, PeerId to, boolean fromLeader) {
    private static final int CLUSTER_ID_FIELD = 7422;

    /** Returns the request with the given cluster id, unless that is empty. */
    static Object withClusterId(Object request, String id) {
        if (id.isEmpty() || !(request instanceof Message message)) {
            return request;
        }
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(id))
                .build();
        return message.toBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(CLUSTER_ID_FIELD, field)
                        .build())
                .build();
    }

    static PeerCall of(Object request) {
        List<ByteString> ids = request instanceof Message message
                ? message.getUnknownFields().getField(CLUSTER_ID_FIELD).getLengthDelimitedList()
                : List.of();
        String id = ids.isEmpty() ? "" : ids.getFirst().toStringUtf8();
        return switch (request) {
            case AppendEntriesRequest call ->
                new PeerCall(id, member(call.getServerId()), member(call.getPeerId()), true);
            case RequestVoteRequest call ->
                new PeerCall(id, member(call.getServerId()), member(call.getPeerId()), false);
            case InstallSnapshotRequest call ->
                new PeerCall(id, member(call.getServerId()), member(call.getPeerId()), true);
            case TimeoutNowRequest call -> new PeerCall(id, member(call.getServerId()), member(call.getPeerId()), true);
            default -> new PeerCall(id, PeerId.emptyPeer(), PeerId.emptyPeer(), false);
        };
    }

    private static PeerId member(String text) {
        PeerId member = new PeerId();
        return member.parse(text) ? member : PeerId.emptyPeer();
    }

    /**
     * Returns whether the request calls a node as a member. SOFAJRaft refuses malformed and misdirected ones itself.
     */
    public boolean isAddressedTo(PeerId node) {
        return !from.isEmpty() && to.getEndpoint().equals(node.getEndpoint());
    }

    /** Returns the name of the calling node. */
    public String caller() {
        return from.getEndpoint().toString();
    }
}
