/** Tests of the package of the same name. */
@NullMarked
package io.locker.redis.address;

import org.jspecify.annotations.NullMarked;
