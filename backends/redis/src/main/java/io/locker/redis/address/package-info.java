/** Parses an address, and names the keys of its store. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.address;

import org.jspecify.annotations.NullMarked;
