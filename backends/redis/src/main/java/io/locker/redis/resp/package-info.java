/** Requests and replies in RESP, the Redis protocol. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.resp;

import org.jspecify.annotations.NullMarked;
