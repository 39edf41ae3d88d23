/** Tests with any input. */
@NullMarked
package io.locker.election;

import org.jspecify.annotations.NullMarked;
