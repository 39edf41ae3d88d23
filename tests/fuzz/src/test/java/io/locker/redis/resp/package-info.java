/** Fuzz tests of the backend on Redis. */
@NullMarked
package io.locker.redis.resp;

import org.jspecify.annotations.NullMarked;
