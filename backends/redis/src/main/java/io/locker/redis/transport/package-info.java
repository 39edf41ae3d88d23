/** Streams of bytes to a server, over TCP or TLS. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.transport;

import org.jspecify.annotations.NullMarked;
