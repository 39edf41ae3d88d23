/** Access to the parts of Spring that have no API. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.reflect;

import org.jspecify.annotations.NullMarked;
