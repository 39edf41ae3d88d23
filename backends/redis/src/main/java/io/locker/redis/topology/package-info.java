/** Finds the primary among servers, Sentinels or the nodes of a cluster, and follows it. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.redis.topology;

import org.jspecify.annotations.NullMarked;
