/** Features that need only the public API of locks: the {@code Lock} view, and several locks taken in order. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.views;

import org.jspecify.annotations.NullMarked;
