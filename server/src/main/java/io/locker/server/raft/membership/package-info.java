/** How a node founds or joins a cluster, catches up with it, and tells it from other clusters. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.raft.membership;

import org.jspecify.annotations.NullMarked;
