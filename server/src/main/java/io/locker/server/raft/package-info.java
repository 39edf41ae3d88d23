/** The replicated log on SOFAJRaft. Only this package and those below it depend on that library. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.raft;

import org.jspecify.annotations.NullMarked;
