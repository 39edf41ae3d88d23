/** Ties holds to Spring's blocking transactions, and guards those. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.transaction;

import org.jspecify.annotations.NullMarked;
