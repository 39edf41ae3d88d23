/** The {@code locker} command. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.cli;

import org.jspecify.annotations.NullMarked;
