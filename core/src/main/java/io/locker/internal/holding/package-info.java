/**
 * Supports code that works under a hold: views of the hold, and checks for its loss and for deadlocks. Not public API.
 */
@NullMarked
package io.locker.internal.holding;

import org.jspecify.annotations.NullMarked;
