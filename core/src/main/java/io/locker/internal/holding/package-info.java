/** Supports code that works under a hold: views of the hold, its loss, deadlocks, and the shutdown. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.holding;

import org.jspecify.annotations.NullMarked;
