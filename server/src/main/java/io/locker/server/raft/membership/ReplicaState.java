package io.locker.server.raft.membership;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.LogManager;
import java.lang.reflect.Field;

/**
 * What a node's own log says about its membership.
 *
 * <p>Raft changes members with two entries. After the first, the <i>joint configuration</i>, a decision still needs a
 * majority of the old members. So the cluster can rely on a new member only after the second. SOFAJRaft reports only
 * the first to the state machine, and offers no access to the second, so this class reads its log manager by
 * reflection.
 *
 * @param configuration the latest configuration in its log or snapshot; each leader begins its term with one
 * @param applied the index of its last applied entry
 */
public record ReplicaState(PeerId self, ConfigurationEntry configuration, long applied) {

    /** Reads the state of a node; throws IllegalStateException if the node has stopped. */
    public static ReplicaState of(Node node) {
        try {
            Field field = NodeImpl.class.getDeclaredField("logManager");
            field.setAccessible(true);
            long applied = node.getLastAppliedLogIndex();
            ConfigurationEntry latest = ((LogManager) field.get(node)).getConfiguration(Long.MAX_VALUE);
            return new ReplicaState(node.getNodeId().getPeerId(), latest, applied);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("This version of SOFAJRaft is not supported.", e);
        }
    }

    /** Returns whether the node counts toward every majority that the configuration requires. */
    public boolean isVoter() {
        return configuration.getConf().contains(self)
                && (configuration.isStable() || configuration.getOldConf().contains(self));
    }

    /** Returns whether the node is a voter in a configuration that it knows to be committed. */
    public boolean isAdmitted() {
        return isVoter() && applied >= configuration.getId().getIndex();
    }

    /** Returns the term of the configuration. */
    long term() {
        return configuration.getId().getTerm();
    }
}
