/**
 * How a node founds or joins a cluster, catches up with it, and tells it from other clusters.
 *
 * <p>Raft is safe only if each node remembers its votes and its log entries. Suppose that nodes A and B have stored a
 * grant while C was down. Then A dies, and B loses its disk. If B and C could now elect a leader, neither would know of
 * the grant, and they would issue the same token again.
 *
 * <p>A member is a name and a data directory, so a node with a new directory is a new member. The leader lets the new
 * member catch up, and then puts it in place of the old member. That change needs a majority without the lost member.
 *
 * <p>Simpler schemes fail:
 *
 * <ul>
 *   <li>An empty node could vote once it has caught up. But it may have caught up with a node that lacks the grant,
 *       such as C above.
 *   <li>A file could mark a node as a former member. But the file is lost with the data.
 *   <li>The node could return under a new name. But the names of Kubernetes pods are fixed.
 * </ul>
 *
 * <p>A cluster is founded only if all nodes were empty at one moment. An empty node cannot tell a first start from data
 * loss.
 *
 * <p>A restored cluster gets a new id, because a back-up of production may be restored as staging.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.raft.membership;

import org.jspecify.annotations.NullMarked;
