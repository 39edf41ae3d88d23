/** Tests of the package of the same name. */
@NullMarked
package io.locker.redis.topology;

import org.jspecify.annotations.NullMarked;
