/** The pause of grants after a failover, which the native stores of PostgreSQL and MySQL share. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.failover;

import org.jspecify.annotations.NullMarked;
