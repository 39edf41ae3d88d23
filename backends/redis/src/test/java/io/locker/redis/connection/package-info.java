/** Tests of the package of the same name. */
@NullMarked
package io.locker.redis.connection;

import org.jspecify.annotations.NullMarked;
