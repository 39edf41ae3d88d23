/** Reads proxy settings, and chooses between a proxy and a direct connection. Not public API. */
@NullMarked
package io.locker.internal.proxy;

import org.jspecify.annotations.NullMarked;
