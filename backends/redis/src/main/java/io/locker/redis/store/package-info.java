/** Keeps records and sessions on the primary, and delivers wake-ups. Not public API. */
@NullMarked
package io.locker.redis.store;

import org.jspecify.annotations.NullMarked;
