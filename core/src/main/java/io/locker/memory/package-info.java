/** Locks in the memory of one process. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.memory;

import org.jspecify.annotations.NullMarked;
