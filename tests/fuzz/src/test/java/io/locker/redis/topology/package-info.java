/** Fuzz tests of the backend on Redis. */
@NullMarked
package io.locker.redis.topology;

import org.jspecify.annotations.NullMarked;
