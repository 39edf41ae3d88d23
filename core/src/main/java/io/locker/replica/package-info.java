/**
 * A replica of the table of locks: it interprets a log's entries and snapshots, and decides when a session has expired.
 * It uses no threads, clocks or I/O.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.replica;

import org.jspecify.annotations.NullMarked;
