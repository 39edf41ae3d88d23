/** Checks that a change keeps existing programs and stored data working. */
@NullMarked
package io.locker.testsupport.compatibility;

import org.jspecify.annotations.NullMarked;
