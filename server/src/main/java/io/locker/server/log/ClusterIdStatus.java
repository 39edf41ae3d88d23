package io.locker.server.log;

/**
 * What a node knows about the id of its cluster.
 *
 * @param id the id; empty until the node has learned it
 * @param leaderHasId whether the node follows a leader that presents this id
 */
public record ClusterIdStatus(String id, boolean leaderHasId) {
    /** The status of a node that has no id. */
    public static final ClusterIdStatus UNKNOWN = new ClusterIdStatus("", false);

    /** Returns whether an id is known to be that of another cluster: neither is empty, and they differ. */
    public boolean isForeign(String other) {
        return !id.isEmpty() && !other.isEmpty() && !id.equals(other);
    }
}
