/** Streams of bytes to a server, over TCP or TLS. Not public API. */
@NullMarked
package io.locker.redis.transport;

import org.jspecify.annotations.NullMarked;
