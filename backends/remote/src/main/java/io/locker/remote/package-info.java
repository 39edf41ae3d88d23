/** The backend that connects to Locker's own lock server. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.remote;

import org.jspecify.annotations.NullMarked;
