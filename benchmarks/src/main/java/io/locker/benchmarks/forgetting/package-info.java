/** The part of the fault matrix in which Redis forgets grants under load. */
@NullMarked
package io.locker.benchmarks.forgetting;

import org.jspecify.annotations.NullMarked;
