/** The read-only NIS map {@code locks.byname}, and its server. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.nis.map;

import org.jspecify.annotations.NullMarked;
