/** Reflection: access to the parts of Spring that have no API, and the hints for native images. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.reflect;

import org.jspecify.annotations.NullMarked;
