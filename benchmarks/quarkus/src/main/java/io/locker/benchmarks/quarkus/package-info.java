/** The Quarkus part of the benchmark "features". */
@NullMarked
package io.locker.benchmarks.quarkus;

import org.jspecify.annotations.NullMarked;
