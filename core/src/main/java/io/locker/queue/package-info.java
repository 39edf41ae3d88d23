/** A general-purpose queue that tracks the position of each waiter. It does not depend on locks. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.queue;

import org.jspecify.annotations.NullMarked;
