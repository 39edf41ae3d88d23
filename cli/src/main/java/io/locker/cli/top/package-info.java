/** The text and the screen of {@code locker top}. */
@NullMarked
package io.locker.cli.top;

import org.jspecify.annotations.NullMarked;
