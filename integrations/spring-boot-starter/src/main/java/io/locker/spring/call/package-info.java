/** Calls that wait for their locks on the thread of the caller. Not public API. */
@NullMarked
package io.locker.spring.call;

import org.jspecify.annotations.NullMarked;
