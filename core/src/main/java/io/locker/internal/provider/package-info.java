/** Finds the backend for an address, and explains which dependency is missing. Not public API. */
@NullMarked
package io.locker.internal.provider;

import org.jspecify.annotations.NullMarked;
