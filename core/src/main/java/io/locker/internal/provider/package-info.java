/** Finds the backend for an address, and explains which dependency is missing. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.provider;

import org.jspecify.annotations.NullMarked;
