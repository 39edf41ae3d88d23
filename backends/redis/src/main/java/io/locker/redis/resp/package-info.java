/** Requests and replies in RESP, the Redis protocol. Not public API. */
@NullMarked
package io.locker.redis.resp;

import org.jspecify.annotations.NullMarked;
