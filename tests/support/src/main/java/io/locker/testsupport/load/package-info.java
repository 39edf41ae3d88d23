/** Keeps tests that run in parallel from overloading the machine. */
@NullMarked
package io.locker.testsupport.load;

import org.jspecify.annotations.NullMarked;
