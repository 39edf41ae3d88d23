/** Puts the styles of call into an application context: the advice, the adapter for Spring MVC, and the shutdown. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.wiring;

import org.jspecify.annotations.NullMarked;
