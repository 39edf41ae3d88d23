/** Decides what follows a failure: whether and when to retry, and how often to log. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.failure;

import org.jspecify.annotations.NullMarked;
