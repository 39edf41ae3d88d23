/** The interfaces of a replicated log and its state machine, independent of the Raft library. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.log;

import org.jspecify.annotations.NullMarked;
