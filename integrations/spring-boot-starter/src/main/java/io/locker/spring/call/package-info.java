/** Calls that wait for their locks on the thread of the caller. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.call;

import org.jspecify.annotations.NullMarked;
