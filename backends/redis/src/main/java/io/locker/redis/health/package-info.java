/** Examines Redis for {@code locker doctor}. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.health;

import org.jspecify.annotations.NullMarked;
