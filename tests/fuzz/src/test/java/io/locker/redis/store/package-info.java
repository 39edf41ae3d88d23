/** Fuzz tests of the backend on Redis. */
@NullMarked
package io.locker.redis.store;

import org.jspecify.annotations.NullMarked;
