package io.locker.server.raft.node;

import com.alipay.sofa.jraft.entity.PeerId;
import io.locker.server.log.LogException;

/** Converts the names of nodes to SOFAJRaft's ids. */
public final class PeerIds {
    private PeerIds() {}

    /** Returns the id for a peer address; throws LogException if that is not of the form {@code host:port}. */
    public static PeerId parse(String address) {
        PeerId peer = new PeerId();
        if (!peer.parse(address)) {
            throw new LogException("A node address must have the form host:port. address=" + address, null);
        }
        return peer;
    }
}
