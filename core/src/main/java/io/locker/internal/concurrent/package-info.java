/** Creates background threads, and waits for them. Not public API. */
@NullMarked
package io.locker.internal.concurrent;

import org.jspecify.annotations.NullMarked;
