/**
 * Tracks the claims of one process in the lock table of a log or a service. The classes are state machines without
 * threads, clocks or I/O.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.tableclient;

import org.jspecify.annotations.NullMarked;
