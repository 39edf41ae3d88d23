/** The replicated log on SOFAJRaft. No other package depends on that library. */
@NullMarked
package io.locker.server.raft;

import org.jspecify.annotations.NullMarked;
