/** Runs a lock table on a replicated log and serves client connections, independent of transport and Raft library. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.engine;

import org.jspecify.annotations.NullMarked;
