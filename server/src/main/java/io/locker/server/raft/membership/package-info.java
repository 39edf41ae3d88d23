/** How a node founds or joins a cluster, catches up with it, and tells it from other clusters. */
@NullMarked
package io.locker.server.raft.membership;

import org.jspecify.annotations.NullMarked;
