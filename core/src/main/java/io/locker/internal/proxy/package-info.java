/** Reads proxy settings, and chooses between a proxy and a direct connection. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.proxy;

import org.jspecify.annotations.NullMarked;
