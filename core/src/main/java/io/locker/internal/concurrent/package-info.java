/** Creates background threads, and waits for them. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.concurrent;

import org.jspecify.annotations.NullMarked;
