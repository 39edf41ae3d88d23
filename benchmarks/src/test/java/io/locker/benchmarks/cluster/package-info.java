/** Tests of how the compared servers are started. */
@NullMarked
package io.locker.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
