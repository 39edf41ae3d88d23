/** Examines Redis for {@code locker doctor}. Not public API. */
@NullMarked
package io.locker.redis.health;

import org.jspecify.annotations.NullMarked;
