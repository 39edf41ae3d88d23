/** Calls whose work starts with a subscription. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.reactive;

import org.jspecify.annotations.NullMarked;
