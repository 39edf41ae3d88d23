/** A node's settings, identity and election timeout, which storage, transport and membership share. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.raft.node;

import org.jspecify.annotations.NullMarked;
