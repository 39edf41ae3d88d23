/** Fails the build if a test hangs. */
@NullMarked
package io.locker.testkit.hang;

import org.jspecify.annotations.NullMarked;
