package io.locker.server.engine;

import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.ReplicatedLog;
import java.util.concurrent.CompletableFuture;

/** The administrative operations of a node. */
public interface NodeAdministration {

    /** Returns the status of the node. */
    ServerStatus status();

    /** Returns the log, for membership changes and snapshots. */
    ReplicatedLog log();

    /** Returns what this node knows about the id of its cluster. Never blocks. */
    default ClusterIdStatus clusterId() {
        return ClusterIdStatus.UNKNOWN;
    }

    /**
     * Prepares for a leadership transfer by appending any deferred release to the log. No further release is deferred
     * for a few seconds.
     *
     * @return a future that completes when that release is applied, or after half a second; the thread that completes
     *     it must not wait for it
     */
    default CompletableFuture<Void> stopDeferring() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Takes a back-up of the table, at a position that a majority confirms. Only the serving node can do so.
     *
     * @return a future that fails with {@link NotServingException} if this node does not serve or cannot confirm that
     *     it does; the thread that completes it must not wait for it
     */
    CompletableFuture<Backup> backup();

    /**
     * Returns a future that completes when a client that found no leader should retry.
     *
     * @return a future that completes once this node serves, knows the node that does, or has stopped, or at once if
     *     too many callers wait. The caller may complete it to stop waiting. The thread that completes it must not wait
     *     for it
     */
    CompletableFuture<Void> settled();
}
