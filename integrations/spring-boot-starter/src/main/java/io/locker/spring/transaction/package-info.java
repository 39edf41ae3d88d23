/** Ties holds to Spring's blocking transactions, and guards those. Not public API. */
@NullMarked
package io.locker.spring.transaction;

import org.jspecify.annotations.NullMarked;
