/** The cost of an uncontended guard, compared with that of another version. */
@NullMarked
package io.locker.benchmarks.guard;

import org.jspecify.annotations.NullMarked;
