/** Takes the lock of a Spring MVC handler before its arguments are bound. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.mvc;

import org.jspecify.annotations.NullMarked;
