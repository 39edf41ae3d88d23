/** Calls whose work starts with a subscription. Not public API. */
@NullMarked
package io.locker.spring.reactive;

import org.jspecify.annotations.NullMarked;
