/** Connects and logs in to one server, and lets many threads share the connection. Not public API. */
@NullMarked
package io.locker.redis.connection;

import org.jspecify.annotations.NullMarked;
