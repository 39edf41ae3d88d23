/** A locked transaction in a framework, timed beside other ways to lock its rows. */
@NullMarked
package io.locker.benchmarks.transactions;

import org.jspecify.annotations.NullMarked;
