/** The part of the fault matrix in which a backend forgets grants under load. */
@NullMarked
package io.locker.benchmarks.forgetting;

import org.jspecify.annotations.NullMarked;
