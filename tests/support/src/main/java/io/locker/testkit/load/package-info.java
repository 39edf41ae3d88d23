/** Keeps tests that run in parallel from overloading the machine. */
@NullMarked
package io.locker.testkit.load;

import org.jspecify.annotations.NullMarked;
