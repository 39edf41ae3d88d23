/** Tests with any input. */
@NullMarked
package io.locker.statemachine;

import org.jspecify.annotations.NullMarked;
