/** Tests of the package of the same name. */
@NullMarked
package io.locker.redis.store;

import org.jspecify.annotations.NullMarked;
