/** Tools that the tests of several packages share. */
@NullMarked
package io.locker.redis.support;

import org.jspecify.annotations.NullMarked;
