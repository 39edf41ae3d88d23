/** Decides what follows a failure: whether and when to retry, and how often to log. Not public API. */
@NullMarked
package io.locker.internal.failure;

import org.jspecify.annotations.NullMarked;
