/** Parses an address, and names the keys of its store. Not public API. */
@NullMarked
package io.locker.redis.address;

import org.jspecify.annotations.NullMarked;
