/**
 * The store protocol: the requests that one process sends to a store, as state machines without threads, clocks or I/O.
 */
@NullMarked
package io.locker.protocol;

import org.jspecify.annotations.NullMarked;
