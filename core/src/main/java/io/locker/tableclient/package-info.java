/**
 * Tracks the claims of one process in the lock table of a log or a service. The classes are state machines without
 * threads, clocks or I/O.
 *
 * <p>On a log, an acquire is one entry, which has all pending commands of the process. When the client reads that entry
 * back from the log, its table replies with a grant or a place in the queue. A hand-over needs no further entry: the
 * waiter finds its grant when it applies the holder's release.
 *
 * <p>To join, a participant loads the newest snapshot, follows the log from there, and appends an empty entry. When it
 * reads that entry back, it has caught up. The logger {@code io.locker.client.LogFollower} reports the progress.
 *
 * <p>For a snapshot, one participant appends a <i>mark</i>, saves its table as of that entry, and appends the table's
 * digest. A participant whose own digest differs has a wrong table, so it stops.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.tableclient;

import org.jspecify.annotations.NullMarked;
