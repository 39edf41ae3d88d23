/** Implements what several stores need: shared commits, signed wake-ups, and checks of heartbeats and revisions. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.store;

import org.jspecify.annotations.NullMarked;
