/** Access to the parts of Spring that have no API. Not public API. */
@NullMarked
package io.locker.spring.reflect;

import org.jspecify.annotations.NullMarked;
