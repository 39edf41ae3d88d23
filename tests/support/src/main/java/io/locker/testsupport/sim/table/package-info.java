/** Simulated worlds with one lock table: processes follow one log, or ask one service. */
@NullMarked
package io.locker.testsupport.sim.table;

import org.jspecify.annotations.NullMarked;
