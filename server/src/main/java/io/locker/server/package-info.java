/** A node of the lock server. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server;

import org.jspecify.annotations.NullMarked;
