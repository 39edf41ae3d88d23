/**
 * Implements what several stores need: shared commits, signed wake-ups, and checks of heartbeats and revisions. Not
 * public API.
 */
@NullMarked
package io.locker.internal.store;

import org.jspecify.annotations.NullMarked;
