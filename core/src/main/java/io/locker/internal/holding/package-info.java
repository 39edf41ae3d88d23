/** Supports code that works under a hold: views of the hold, and checks for its loss and for deadlocks. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.holding;

import org.jspecify.annotations.NullMarked;
