/** Shard ownership, built on the public API of locks. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.sharding;

import org.jspecify.annotations.NullMarked;
