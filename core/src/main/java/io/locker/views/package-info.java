/** Views that need only the public API of locks: the {@code Lock} view, and a hold that Locker manages. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.views;

import org.jspecify.annotations.NullMarked;
