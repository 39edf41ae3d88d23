/** A node's data directory: its entries, its vote, its snapshots and its identity. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.raft.storage;

import org.jspecify.annotations.NullMarked;
