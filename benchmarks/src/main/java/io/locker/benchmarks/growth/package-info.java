/** Measures how the cost of each operation of the API grows with the number of locks and of waiters. */
@NullMarked
package io.locker.benchmarks.growth;

import org.jspecify.annotations.NullMarked;
