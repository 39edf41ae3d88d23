/** The cost of a guard: compared with that of another version, and in large orders with that of row locks. */
@NullMarked
package io.locker.benchmarks.guard;

import org.jspecify.annotations.NullMarked;
