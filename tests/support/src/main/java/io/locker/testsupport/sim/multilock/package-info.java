/** Multi-locks in a simulated world: callers that follow the production code's rule. */
@NullMarked
package io.locker.testsupport.sim.multilock;

import org.jspecify.annotations.NullMarked;
