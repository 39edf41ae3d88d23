/** Finds the primary among servers, Sentinels or the nodes of a cluster, and follows it. Not public API. */
@NullMarked
package io.locker.redis.topology;

import org.jspecify.annotations.NullMarked;
