/**
 * The store protocol: the requests that one process sends to a store, as state machines without threads, clocks or I/O.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.protocol;

import org.jspecify.annotations.NullMarked;
