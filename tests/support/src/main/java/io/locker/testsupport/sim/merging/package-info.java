/** Merge points and single flights in a simulated world: the production code, on threads that take turns. */
@NullMarked
package io.locker.testsupport.sim.merging;

import org.jspecify.annotations.NullMarked;
