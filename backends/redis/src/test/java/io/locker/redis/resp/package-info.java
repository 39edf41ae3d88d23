/** Tests of the package of the same name. */
@NullMarked
package io.locker.redis.resp;

import org.jspecify.annotations.NullMarked;
