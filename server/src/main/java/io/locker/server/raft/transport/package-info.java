/** The connections between nodes, with their TLS and the filter for incoming calls. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.raft.transport;

import org.jspecify.annotations.NullMarked;
