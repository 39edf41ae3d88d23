/** Connects and logs in to one server, and lets many threads share the connection. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.connection;

import org.jspecify.annotations.NullMarked;
