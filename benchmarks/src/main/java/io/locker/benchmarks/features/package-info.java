/** What each feature costs through each interface, as a multiple of one plain lock. */
@NullMarked
package io.locker.benchmarks.features;

import org.jspecify.annotations.NullMarked;
