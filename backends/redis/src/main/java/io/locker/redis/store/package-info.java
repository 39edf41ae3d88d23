/** Keeps records and sessions on the primary, and delivers wake-ups. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.store;

import org.jspecify.annotations.NullMarked;
