/** Takes the lock of a Spring MVC handler before its arguments are bound. Not public API. */
@NullMarked
package io.locker.spring.mvc;

import org.jspecify.annotations.NullMarked;
