/** A general-purpose queue that tracks the position of each waiter. It does not depend on locks. */
@NullMarked
package io.locker.queue;

import org.jspecify.annotations.NullMarked;
