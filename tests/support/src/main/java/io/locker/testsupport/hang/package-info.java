/** Fails the build if a test hangs. */
@NullMarked
package io.locker.testsupport.hang;

import org.jspecify.annotations.NullMarked;
