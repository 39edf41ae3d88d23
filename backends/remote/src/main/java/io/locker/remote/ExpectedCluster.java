package io.locker.remote;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.HostPort;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The cluster that a client uses, which decides whether the client accepts a leader. There are three rules:
 *
 * <ol>
 *   <li>A leader with the id that the client already uses is accepted.
 *   <li>Any other leader needs a report from a node of the address, and no such node may contradict it.
 *   <li>The client changes its id only for a restored cluster, or if most of the nodes that had the old id have the new
 *       one, as after a loss of all data. So one stale name does not lead it away during an outage.
 * </ol>
 */
final class ExpectedCluster {
    private static final System.Logger LOG = System.getLogger(ExpectedCluster.class.getName());
    private static final String RESTORED = "restored-";

    private final Set<HostPort> nodes = ConcurrentHashMap.newKeySet();
    private volatile String id = "";

    /** Returns whether the client already uses this id. The empty id counts until the client has seen another. */
    boolean is(String leaderId) {
        return id.equals(leaderId);
    }

    /**
     * Returns why the client must not use a leader; empty if it may.
     *
     * @throws BackendUnavailableException if the client has no cluster yet, and its address names several
     */
    Optional<BackendUnavailableException> objection(HostPort leader, String leaderId, ClusterIdSurvey survey) {
        if (id.isEmpty()) {
            survey.requireOneCluster();
        } else if (is(leaderId)) {
            return Optional.empty();
        }
        Optional<NodeCluster> witness = survey.excluding(leaderId);
        if (witness.isPresent() || id.isEmpty() || mayChangeTo(leaderId, survey)) {
            return witness.map(report -> report.ledElsewhere(leader, leaderId));
        }
        return Optional.of(new BackendUnavailableException(
                "The node belongs to another cluster than the one that this client has used; if that one is gone for"
                        + " good, open a new client. address=" + leader + " clusterId=" + id + " otherClusterId="
                        + leaderId,
                null));
    }

    private boolean mayChangeTo(String leaderId, ClusterIdSurvey survey) {
        if (leaderId.isEmpty()) {
            return !survey.isEmpty(); // a restored cluster has no id yet
        }
        Set<HostPort> reporting = survey.nodesOf(leaderId);
        long changed = nodes.stream().filter(reporting::contains).count();
        return !reporting.isEmpty() && (leaderId.startsWith(RESTORED) || nodes.isEmpty() || 2 * changed > nodes.size());
    }

    /** Records the leader that the client has accepted. */
    void accept(String leaderId, ClusterIdSurvey survey) {
        if (leaderId.isEmpty()) {
            return;
        }
        if (!id.isEmpty() && !is(leaderId)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A new cluster has replaced the one at this client's address. clusterId=" + leaderId
                            + " formerClusterId=" + id);
            nodes.clear();
        }
        id = leaderId;
        nodes.addAll(survey.nodesOf(leaderId));
    }
}
