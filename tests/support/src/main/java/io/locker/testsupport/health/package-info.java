/** The contract for the answers of {@code locker doctor}. */
@NullMarked
package io.locker.testsupport.health;

import org.jspecify.annotations.NullMarked;
