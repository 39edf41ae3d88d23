/** The text and the screen of {@code locker top}. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.cli.top;

import org.jspecify.annotations.NullMarked;
